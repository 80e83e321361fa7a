/** Health findings, and the measurements that agents report for them. */
package org.personalcontainers.core.health;
