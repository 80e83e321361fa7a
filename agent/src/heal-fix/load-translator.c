/*
 * Makes a GlusterFS program load our replication translator instead of the stock one. See ADR 97.
 *
 * A mount gets its volfile from any node, and Gluster's commands accept only the stock name. So
 * "heal-fix run" preloads this library, and names the translator in the environment.
 */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <stdlib.h>
#include <string.h>

#define STOCK "/xlator/cluster/replicate.so"

void *
dlopen(const char *file, int flags)
{
    void *(*load)(const char *, int) = dlsym(RTLD_NEXT, "dlopen");
    const char *fixed = getenv("PERSONAL_CONTAINERS_TRANSLATOR");
    void *translator = file && fixed && strstr(file, STOCK) ? load(fixed, flags) : NULL;

    /* A volume with one brick loads no translator until it grows. By then, an update may have deleted our file. */
    return translator ? translator : load(file, flags);
}
