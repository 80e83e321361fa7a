/** The labels and networks with which a stack uses the ingress. */
package org.personalcontainers.core.compose.ingress;
