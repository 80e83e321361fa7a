/*
 * Makes a brick of the block store sync a file's dirty mark before it accepts a write. See ADR 95.
 *
 * A writer marks a file on all bricks, writes, and then clears the marks. After a crash, they show
 * where the copies can differ. But a brick leaves the mark in memory, so a power cut can keep the
 * write on one brick and lose the mark on all of them.
 *
 * All processes that glusterd starts preload this library. It uses none of GlusterFS's code, so it
 * stays valid when GlusterFS is updated.
 */
#include <stdbool.h>
#include <stdint.h>
#include <string.h>
#include <sys/syscall.h>
#include <sys/xattr.h>
#include <unistd.h>

#define MARK "trusted.afr.dirty"
#define VOLFILE_PREFIX "blocks."

/* The numbers of unfinished changes of each kind. */
struct mark {
    uint32_t data, metadata, entries;
};

static bool serves_block_store;

__attribute__((constructor)) static void
read_arguments(int count, char **arguments)
{
    for (int i = 1; i < count; i++)
        if (strcmp(arguments[i - 1], "--volfile-id") == 0)
            serves_block_store = strncmp(arguments[i], VOLFILE_PREFIX, strlen(VOLFILE_PREFIX)) == 0;
}

/*
 * A brick changes the marks of one file under a lock. So only the first of several concurrent
 * writes needs the sync, and the others wait for it.
 */
static bool
starts_first_write(int file, const char *name, const void *value, size_t size)
{
    struct mark before, after;

    if (size != sizeof after || strcmp(name, MARK) != 0)
        return false;
    memcpy(&after, value, size);
    return after.data != 0 && (fgetxattr(file, name, &before, size) < 0 || before.data == 0);
}

int
fsetxattr(int file, const char *name, const void *value, size_t size, int flags)
{
    bool needs_sync = serves_block_store && starts_first_write(file, name, value, size);

    if (syscall(SYS_fsetxattr, file, name, value, size, flags) != 0)
        return -1;
    return needs_sync ? fsync(file) : 0;
}
