/** The context of an API request, and the errors that API operations report. */
package org.personalcontainers.manager.control.request;
