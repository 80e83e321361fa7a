/** Encrypts confidential documents at rest. The keys are stored outside the store. */
package org.personalcontainers.manager.store.encryption;
