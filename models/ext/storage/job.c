/* Writes pages in the background, in small pieces, so that other requests can use the disk in between. Pages go to
 * free places and never replace old ones. The root that refers to them is written last, so after any crash either
 * the old root or the new one is valid (as in WiredTiger's checkpoints and the manifest of LevelDB). */
#include "models/ext/storage/storage.h"

#include <assert.h>
#include <string.h>

static const sim_time patience = 100 * SIM_MILLISECOND; /* time between attempts while the disk is full */

void storage_job_add(struct node *node, struct storage *st, struct storage_job *job, uint32_t number) {
    struct storage_page *page = &st->pages[number];
    storage_slot_change(node, st, page);
    page->ticket = 0; /* the job repeats failed writes */
    uint32_t size = page->count * (uint32_t)sizeof *page->rows;
    job->images = storage_reserve(node, job->images, job->image_count, &job->image_capacity, sizeof *job->images);
    struct storage_image *image = &job->images[job->image_count++];
    *image = (struct storage_image){.rows = node_alloc(node, size),
                                    .size = size,
                                    .bytes = storage_page_units(st, page) * (uint32_t)st->params->page,
                                    .slot = page->slot};
    memcpy(image->rows, page->rows, size);
}

/* ---- Steps ---- */

static void note_bytes(struct node *node, struct storage *st, const struct storage_job *job, uint64_t bytes) {
    if (!job->is_first) {
        st->written += bytes;
        node_probe(node, PROBE_MEASURE, job == &st->merge ? STORAGE_MERGE_BYTES : STORAGE_FLUSH_BYTES, bytes, 0);
    }
}

static void write_piece(struct node *node, struct storage *st, struct storage_job *job) {
    uint64_t bytes = 0;
    job->begun = job->next;
    job->first = node_disk_last(node) + 1;
    while (job->next < job->image_count && bytes < (uint64_t)st->params->piece) {
        const struct storage_image *image = &job->images[job->next++];
        node_disk_extra(node, image->bytes - image->size);
        job->last = job->pages = node_page_put(node, image->slot, image->rows, image->size);
        bytes += image->bytes;
    }
    note_bytes(node, st, job, bytes);
}

static void end(struct node *node, struct storage *st, struct storage_job *job) {
    assert(job->is_ending);
    uint64_t trimmed = st->params->bug == STORAGE_BUG_B01 ? st->position : job->position;
    /* Write-ahead logging: a record is removed only when a root includes it. */
    assert(trimmed <= st->base.position || st->params->bug == STORAGE_BUG_B01);
    if (trimmed > node_log_first(node)) {
        node_write_needs(node, "trims its log", "the root", job->first);
        node_log_trim(node, trimmed);
    }
    for (uint32_t i = 0; i < job->garbage.count; i++) {
        storage_numbers_add(node, &st->free_slots, job->garbage.items[i]);
    }
    node_free(node, job->garbage.items);
    node_free(node, job->images);
    node_free(node, job->root);
    *job = (struct storage_job){0};
    storage_keep_order(node, st);
    storage_go_on(node, st);
}

/* A B-tree's root describes the pages as they were when the job began; an LSM tree's root lists the current runs. */
static void write_root(struct node *node, struct storage *st, struct storage_job *job) {
    assert(job->next == job->image_count && !job->has_failed); /* a root refers only to pages that are durable */
    if (!job->is_ending) {
        job->is_ending = true;
        storage_install(node, st, job);
    }
    if (st->params->engine == STORAGE_BTREE && job == &st->merge) { /* the next checkpoint refers to these pages */
        end(node, st, job);
        return;
    }
    if (st->params->engine == STORAGE_LSM) {
        storage_root_make(node, st, job, &st->base);
    }
    node_write_needs(node, "writes a root", "its last page", job->pages);
    job->first = job->last = node_record_put(node, STORAGE_RECORD_ROOT, job->root, job->root_bytes);
    note_bytes(node, st, job, job->root_bytes);
}

static void do_next_piece(struct node *node, struct storage *st, struct storage_job *job) {
    assert(job->is_active && job->last == 0 && job->reading == 0); /* one piece at a time */
    bool is_written = job->next == job->image_count;
    if (job->to_read > 0 && (!job->is_read || is_written)) {
        uint64_t piece = (uint64_t)st->params->piece, bytes = job->to_read < piece ? job->to_read : piece;
        job->to_read -= bytes;
        job->reading = storage_disk_read(node, st, 1, bytes);
    } else if (!is_written) {
        job->is_read = false;
        write_piece(node, st, job);
    } else {
        write_root(node, st, job);
    }
}

void storage_job_begin(struct node *node, struct storage *st, struct storage_job *job) {
    assert(!job->is_active);
    job->is_active = true;
    do_next_piece(node, st, job);
}

/* ---- Results from the disk ---- */

static void on_written(struct node *node, struct storage *st, struct storage_job *job) {
    if (job->is_ending) {
        end(node, st, job);
        return;
    }
    uint64_t bytes = 0;
    for (uint32_t i = job->begun; i < job->next; i++) {
        bytes += job->images[i].bytes;
        node_free(node, job->images[i].rows);
    }
    if (job == &st->merge && st->params->merge_rate > 0) {
        node_arm(node, STORAGE_TIMER_MERGE,
                 (sim_time)(bytes * (uint64_t)SIM_SECOND / (uint64_t)st->params->merge_rate));
    } else {
        do_next_piece(node, st, job);
    }
}

static void on_disk(struct node *node, struct storage *st, struct storage_job *job, disk_ticket ticket, bool failed) {
    if (job->last == 0 || ticket < job->first) {
        return;
    }
    job->has_failed = job->has_failed || (failed && ticket <= job->last);
    if (ticket < job->last) {
        return;
    }
    assert(job->has_failed || node_disk_done(node, job->last));
    job->last = 0;
    if (job->has_failed) {
        job->next = job->is_ending ? job->next : job->begun;
        node_arm(node, STORAGE_TIMER_AGAIN, patience);
    } else {
        on_written(node, st, job);
    }
}

void storage_job_on_disk(struct node *node, struct storage *st, disk_ticket ticket, bool failed) {
    on_disk(node, st, &st->flush, ticket, failed);
    on_disk(node, st, &st->merge, ticket, failed);
}

void storage_job_on_read(struct node *node, struct storage *st, uint64_t read) {
    struct storage_job *job = &st->merge; /* a flush reads nothing: its rows are in memory */
    if (job->reading == read) {
        job->reading = 0;
        job->is_read = true;
        do_next_piece(node, st, job);
    }
}

void storage_job_on_timer(struct node *node, struct storage *st, uint32_t timer) {
    struct storage_job *jobs[] = {&st->flush, &st->merge};
    for (uint32_t i = 0; i < 2; i++) {
        bool is_due = timer == STORAGE_TIMER_MERGE ? i == 1 && !jobs[i]->has_failed : jobs[i]->has_failed;
        if (is_due && jobs[i]->last == 0) {
            jobs[i]->has_failed = false;
            do_next_piece(node, st, jobs[i]);
        }
    }
}
