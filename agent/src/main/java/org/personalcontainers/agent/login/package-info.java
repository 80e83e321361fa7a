/** Answers Traefik's question whether a request may reach an app behind the cluster's login. */
package org.personalcontainers.agent.login;
