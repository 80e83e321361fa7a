/*
 * Keeps a GlusterFS mount from marking the last current copy of a file as outdated. See ADR 97.
 *
 * A mount refuses a write that fails on the last current copy. But it syncs the bricks only after it
 * has acknowledged the write, and then blames any brick on which that sync fails. So while a write
 * also goes to an outdated copy, the bricks sync it before they reply, and no separate sync follows.
 *
 * The script heal-fix compiles this file in place of GlusterFS's write path. It renames that file to
 * stock-write.c, and makes each write start with the function here.
 */
#include "afr.h"

static int
send_to_first_brick(call_frame_t *frame, xlator_t *afr, int brick);

#include "stock-write.c"

/* GlusterFS sets bit 16 + N of this value if brick N has current data. */
static gf_boolean_t
is_current(call_frame_t *frame, xlator_t *afr, int brick)
{
    return afr_write_subvol_get(frame, afr) >> (16 + brick) & 1;
}

/* An arbiter stores no data, so it never counts as current. */
static gf_boolean_t
reaches_outdated_copy(call_frame_t *frame, xlator_t *afr)
{
    afr_private_t *volume = afr->private;
    afr_local_t *request = frame->local;

    for (int brick = 0; brick < (int)volume->child_count; brick++) {
        if (!request->transaction.failed_subvols[brick] && !AFR_IS_ARBITER_BRICK(volume, brick) &&
            !is_current(frame, afr, brick))
            return _gf_true;
    }
    return _gf_false;
}

/* Runs under the write's lock, when its marks are set. It decides once, so all bricks get the same flags. */
static int
send_to_first_brick(call_frame_t *frame, xlator_t *afr, int brick)
{
    afr_local_t *request = frame->local;

    if (reaches_outdated_copy(frame, afr)) {
        request->cont.writev.flags |= O_DSYNC;
        request->stable_write = _gf_true;
    }
    request->transaction.wind = afr_writev_wind;
    return afr_writev_wind(frame, afr, brick);
}
