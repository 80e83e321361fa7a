/*
 * Keeps a GlusterFS data heal from overwriting newer writes. See ADR 92.
 *
 * A heal chooses its source once, releases its lock, and then copies the file block by block. A
 * writer that loses the source in the meantime continues on the other bricks. So before each block,
 * this code locks the file and checks that the source is still current. Otherwise the heal gives
 * up. It then leaves all marks in place, and the next heal chooses again.
 *
 * The script heal-fix compiles this file in place of GlusterFS's data heal. It renames that file to
 * stock-heal.c, and redirects four of its calls to the functions here.
 */
#include "afr.h"
#include "afr-self-heal.h"

#define BYTES_PER_LOCK (1024 * 1024)

/* A brick drops the locks of a client that disconnects. */
static gf_boolean_t
may_have_lost_locks(call_frame_t *frame)
{
    afr_private_t *volume = frame->this->private;
    afr_local_t *at_start = frame->local;

    return volume->event_generation != at_start->event_generation;
}

#define IF_STILL_LOCKED(call) may_have_lost_locks(frame) ? -ENOTCONN : call

static int
copy_block_if_current(call_frame_t *heal, call_frame_t *frame, xlator_t *afr, fd_t *fd, int source,
                      unsigned char *sinks, off_t start, size_t length, int algorithm,
                      struct afr_reply *at_choice);

#include "stock-heal.c"

/*
 * A writer marks each brick as dirty before it writes. Afterwards it clears that mark, and blames
 * the bricks that it has missed. So any write that the source lacks has changed one of these counts.
 */
static gf_boolean_t
have_same_marks(xlator_t *afr, int source, struct afr_reply *before, struct afr_reply *now)
{
    int bricks = ((afr_private_t *)afr->private)->child_count;
    int *dirty_before = alloca0(bricks * sizeof(int));
    int *dirty_now = alloca0(bricks * sizeof(int));
    int **blame_before = ALLOC_MATRIX(bricks, int);
    int **blame_now = ALLOC_MATRIX(bricks, int);

    afr_selfheal_extract_xattr(afr, before, AFR_DATA_TRANSACTION, dirty_before, blame_before);
    afr_selfheal_extract_xattr(afr, now, AFR_DATA_TRANSACTION, dirty_now, blame_now);
    for (int brick = 0; brick < bricks; brick++) {
        if (!now[brick].valid || now[brick].op_ret != 0 || !now[brick].xdata ||
            dirty_now[brick] != dirty_before[brick] ||
            blame_now[brick][source] != blame_before[brick][source])
            return _gf_false;
    }
    return _gf_true;
}

static gf_boolean_t
is_source_current(call_frame_t *frame, xlator_t *afr, inode_t *file, int source,
                  struct afr_reply *at_choice)
{
    int bricks = ((afr_private_t *)afr->private)->child_count;
    struct afr_reply *now = alloca0(bricks * sizeof(struct afr_reply));
    gf_boolean_t current = afr_selfheal_unlocked_discover(frame, file, file->gfid, now) == 0 &&
                           have_same_marks(afr, source, at_choice, now);

    afr_replies_wipe(now, bricks);
    return current;
}

static int
copy_block(call_frame_t *frame, xlator_t *afr, fd_t *fd, int source, unsigned char *sinks,
           off_t start, size_t length, int algorithm, struct afr_reply *at_choice)
{
    if (algorithm == AFR_SELFHEAL_DATA_DIFF &&
        __afr_can_skip_data_block_heal(frame, afr, fd, source, sinks, start, length,
                                       &at_choice[source].poststat))
        return 0;
    return __afr_selfheal_data_read_write(frame, afr, fd, source, sinks, start, length, at_choice,
                                          algorithm);
}

/*
 * The marks belong to the whole file, so the lock covers all of it, on all bricks. No write is in
 * progress while it is held. The frame "heal" is older than all locks of this heal.
 *
 * GlusterFS calls this for each block in turn. The blocks of a sparse file are small, so the first
 * call of each group copies the whole group under one lock.
 */
static int
copy_block_if_current(call_frame_t *heal, call_frame_t *frame, xlator_t *afr, fd_t *fd, int source,
                      unsigned char *sinks, off_t start, size_t length, int algorithm,
                      struct afr_reply *at_choice)
{
    int bricks = ((afr_private_t *)afr->private)->child_count;
    unsigned char *locked = alloca0(bricks);
    off_t group = length < BYTES_PER_LOCK ? BYTES_PER_LOCK / length * length : length;
    off_t end = min(start + group, (off_t)at_choice[source].poststat.ia_size);
    int result = 0;

    if (start % group != 0)
        return 0;
    if (afr_selfheal_inodelk(frame, afr, fd->inode, afr->name, 0, 0, locked) < bricks ||
        !is_source_current(frame, afr, fd->inode, source, at_choice) || may_have_lost_locks(heal)) {
        gf_log(afr->name, GF_LOG_INFO, "stopping the heal of %s: its source may be outdated",
               uuid_utoa(fd->inode->gfid));
        result = -ENOTCONN;
    }
    for (; start < end && result >= 0; start += length)
        result = copy_block(frame, afr, fd, source, sinks, start, length, algorithm, at_choice);
    afr_selfheal_uninodelk(frame, afr, fd->inode, afr->name, 0, 0, locked);
    return result;
}
