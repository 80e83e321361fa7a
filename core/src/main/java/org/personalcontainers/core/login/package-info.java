/** The cluster's login in front of an app, as far as managers and agents share it. */
package org.personalcontainers.core.login;
