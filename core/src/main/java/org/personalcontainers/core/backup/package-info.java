/** What the managers and the agents exchange about the backup repository. */
package org.personalcontainers.core.backup;
