/** Lets the users of the cluster into the apps behind its login. */
package org.personalcontainers.manager.workload.login;
