/* One node's storage engine: rows in pages, a write-ahead log, a cache, and background work such as merges. The
 * node's memory always holds the contents of all pages; the cache only determines which reads have to wait for the
 * disk. */
#ifndef MODELS_STORAGE_STORAGE_H
#define MODELS_STORAGE_STORAGE_H

#include "models/ext/storage/data.h"
#include "sim/spacelike/laws.h"

enum storage_engine { STORAGE_BTREE, STORAGE_LSM };
enum storage_compaction { STORAGE_LEVELLED, STORAGE_TIERED };
enum storage_field { STORAGE_NO_FIELD, STORAGE_FIELD_LOCKED, STORAGE_FIELD_ONLINE, STORAGE_FIELD_LAZY };
enum storage_bug { STORAGE_BUG_NONE, STORAGE_BUG_B01, STORAGE_BUG_B02 };

struct storage_params {
    int32_t engine;     /* enum storage_engine */
    int32_t compaction; /* enum storage_compaction */
    int32_t data;       /* enum data_model */
    int32_t new_field;  /* enum storage_field */
    int32_t bug;        /* enum storage_bug */
    bool purchases;
    int64_t page, cache_pages, buffer_pages, fanout, bloom_bits;
    int64_t rows, row_size;    /* number of rows, and their size, at the start of the run */
    int64_t piece, merge_rate; /* piece size in bytes; merge rate in bytes per second, 0: unlimited */
    sim_time new_field_at;
};

enum { STORAGE_RECORD_ROOT };
enum { STORAGE_TIMER_MEASURE, STORAGE_TIMER_MERGE, STORAGE_TIMER_AGAIN, STORAGE_TIMER_FIELD };
enum storage_metric {
    STORAGE_READ_PAGES,
    STORAGE_READ_MISSES,
    STORAGE_WRITE_FACTOR,
    STORAGE_SPACE_FACTOR,
    STORAGE_LOG_BYTES,
    STORAGE_FLUSH_BYTES,
    STORAGE_MERGE_BYTES,
    STORAGE_STALL_TIME,
    STORAGE_FIELD_TIME,
    STORAGE_WRITE_BACKS
};

/* ---- Pages (page.c) ---- */

enum { STORAGE_ROW_HEADER = 24 }; /* bytes of a row on disk besides its value: its key, version and length */

struct storage_row {
    uint64_t key;
    int64_t value;
    uint32_t bytes;   /* size of the value */
    uint32_t is_gone; /* the row was deleted */
};

struct storage_page {
    struct storage_row *rows; /* by key */
    uint32_t count, capacity;
    uint64_t bytes;        /* size of its rows on disk; one row may be larger than a page */
    uint32_t slot;         /* its place on the disk; 0: none */
    uint32_t cached;       /* cache space that it takes, in pages; 0: not cached */
    uint32_t newer, older; /* neighbours in the cache, by last use; for a free page, `older` is the next free page */
    uint64_t read;         /* number of the disk read that loads it, or loaded it */
    bool is_changed;       /* changed since the last write to disk */
    disk_ticket ticket;    /* ticket of its write when it was evicted; 0: none, or a later write replaces it */
};

/* Rows in order, in pages: a B-tree, one run of an LSM tree, or rows that are not on disk yet. Only the number of
 * levels above the leaves is stored, because they are always in memory. */
struct storage_tree {
    uint32_t *pages; /* page numbers, in the order of their rows */
    uint32_t count, capacity;
    uint32_t level;    /* level of a run */
    uint64_t name;     /* unique name of a run */
    uint64_t bytes;    /* size of its rows on disk */
    bool is_in_memory; /* reading it never needs the disk */
};

/* The cost of an operation so far. */
struct storage_cost {
    uint32_t pages, misses; /* pages accessed; pages that were not cached */
    uint64_t wait;          /* the disk read that it has to wait for; 0: none */
};

/* ---- Work in the background (job.c) ---- */

struct storage_image { /* a page as it is written */
    void *rows;
    uint32_t size, bytes, slot;
};

struct storage_numbers {
    uint32_t *items, count, capacity;
};

/* The state that a root starts from: the trees include all log records up to `position`, and the clients' sessions are
 * those at that point. */
struct storage_base {
    uint64_t position;
    void *sessions;
    size_t session_bytes;
};

/* Writes pages, and then the root that refers to them. Until the root is durable, the old pages remain valid. */
struct storage_job {
    bool is_active;
    bool is_first;   /* writes the initial data of the run, which no client wrote */
    bool is_read;    /* the next piece of the inputs has been read */
    bool is_ending;  /* all pages are durable */
    bool has_failed; /* a write failed, and will be repeated */
    struct storage_image *images;
    uint32_t image_count, image_capacity;
    uint32_t begun, next;       /* images from `begun` to `next` are being written */
    uint64_t to_read, reading;  /* bytes of input left to read; number of the current read, 0: none */
    disk_ticket first, last;    /* tickets of the current writes; 0: none */
    disk_ticket pages;          /* ticket of the last page; 0: none */
    struct storage_tree output; /* the output run, for an LSM tree */
    uint64_t input;             /* newest run that is merged */
    uint32_t input_count;       /* number of runs after it that are merged too */
    struct storage_base base;   /* the base of a flush */
    void *root;
    size_t root_bytes;
    uint64_t position;              /* once the root is durable, the log before this position can be removed */
    struct storage_numbers garbage; /* these places on the disk become free at the same time */
};

/* ---- The node ---- */

struct storage_write {
    struct request request;
    disk_ticket ticket;
    bool is_durable, has_failed;
};

struct storage_answer { /* a reply that waits for a read */
    uint64_t read;
    struct request request;
    struct reply reply;
};

struct storage_queue { /* a queue of entries of the same size */
    void *items;
    uint32_t first, count, capacity;
};

struct storage {
    const struct storage_params *params;
    size_t self, nodes;
    struct storage_page *pages; /* page 0 is the cache's ring: its `newer` is the oldest page, its `older` the newest */
    uint32_t page_count, page_capacity, free_page;
    uint64_t cached;                   /* pages in the cache */
    struct storage_numbers free_slots; /* unused places below slot_end */
    uint32_t slot_end;
    struct storage_numbers garbage; /* places of pages that the next root does not refer to */

    struct storage_tree *runs; /* the runs, newest first; a B-tree is a single run */
    uint32_t run_count, run_capacity;
    struct storage_tree fresh, frozen; /* LSM tree: rows that are not in a run yet; `frozen` ones are being written */
    uint64_t names;
    uint32_t changed;      /* pages of a B-tree that must be written */
    uint64_t written_back; /* changed pages that were evicted since the last checkpoint */
    uint64_t live_bytes;   /* size of the current rows */

    struct stored_state clients; /* the clients' sessions; the values themselves are in pages */
    uint64_t position;           /* number of log records whose effects are in the trees */
    struct storage_base base;    /* the base of the last root */
    uint64_t sound_end;          /* the log is torn from this record on */
    bool is_torn;                /* the torn records must be removed before new ones are appended */
    disk_ticket cut;             /* the write that removes them */

    struct storage_job flush, merge;
    struct storage_queue writes, answers;
    struct storage_queue locked; /* requests that wait while the table is rewritten */
    bool is_locked, is_lazy;
    sim_time changed_since;
    /* The last disk read started, and the last one completed; reads are numbered from 1, and complete in order. */
    uint64_t read_last, read_done;
    struct storage_cost cost;
    sim_time stalled_since;       /* when writes began to stall; 0: they are not stalled */
    uint64_t written, user_bytes; /* bytes written to disk, and by clients, since metrics were last recorded */
};

/* page.c */
void *storage_reserve(struct node *node, void *items, uint32_t count, uint32_t *capacity, size_t bytes);
void storage_numbers_add(struct node *node, struct storage_numbers *numbers, uint32_t number);
uint32_t storage_page_new(struct node *node, struct storage *st);
void storage_page_free(struct node *node, struct storage *st, uint32_t page);
uint32_t storage_page_units(const struct storage *st, const struct storage_page *page); /* in units of the page size */
/* An operation needs this page: counts the access, and plans a read if the page is not cached. */
void storage_page_look(struct storage *st, uint32_t page);
void storage_page_change(struct storage *st, uint32_t page);
void storage_page_clean(struct storage *st, uint32_t page); /* called when a checkpoint writes the page */
/* Whether the page's current contents are durable. */
bool storage_page_is_written(const struct node *node, const struct storage_page *page);
uint32_t storage_slot_take(struct storage *st);
/* The page will be written to a new place. */
void storage_slot_change(struct node *node, struct storage *st, struct storage_page *page);
/* Ends an operation: starts to read its missing pages, and returns its cost. */
struct storage_cost storage_cost_end(struct node *node, struct storage *st);
uint64_t storage_disk_read(struct node *node, struct storage *st, uint32_t pieces, uint64_t bytes);

/* tree.c */
/* Returns the row, or NULL. Sets `*page` to the page where the key belongs, or to 0 if there is none. */
const struct storage_row *storage_tree_find(const struct storage *st, const struct storage_tree *tree, uint64_t key,
                                            uint32_t *page);
uint32_t storage_tree_page(const struct storage *st, const struct storage_tree *tree, uint64_t key); /* its place */
uint32_t storage_tree_height(const struct storage *st, const struct storage_tree *tree); /* levels above the leaves */
void storage_tree_put(struct node *node, struct storage *st, struct storage_tree *tree, struct storage_row row);
/* Adds a row whose key is above all others. Fills pages completely. */
void storage_tree_append(struct node *node, struct storage *st, struct storage_tree *tree, struct storage_row row);
void storage_tree_clear(struct node *node, struct storage *st, struct storage_tree *tree); /* also frees its pages */

/* rows.c: merges the rows of several trees. If keys are equal, the newest row wins. */
enum { STORAGE_MOST_TREES = 128 };
struct storage_scan {
    struct storage *st;
    struct storage_place {
        const struct storage_tree *tree;
        uint32_t page, row;
    } places[STORAGE_MOST_TREES]; /* the newest tree first */
    uint32_t count;
    bool is_free; /* a background scan: accesses are not counted, and nothing is read from disk */
};
void storage_scan_add(struct storage_scan *scan, const struct storage_tree *tree, uint64_t from);
const struct storage_row *storage_scan_next(struct storage_scan *scan); /* NULL: the end; includes deleted rows */

/* The current row, over all trees. */
const struct storage_row *storage_row_find(const struct storage *st, uint64_t key); /* costs nothing */
bool storage_row_was_written(const struct storage *st, uint64_t key); /* true even if it was deleted; costs nothing */
const struct storage_row *storage_row_get(struct storage *st, uint64_t key); /* NULL: none */
struct storage_scan storage_rows_from(struct storage *st, uint64_t key);
void storage_row_put(struct node *node, struct storage *st, struct storage_row row);
bool storage_is_stalled(const struct storage *st); /* writes arrive faster than merges can handle */

/* job.c */
void storage_job_add(struct node *node, struct storage *st, struct storage_job *job, uint32_t page);
void storage_job_begin(struct node *node, struct storage *st, struct storage_job *job);
void storage_job_on_read(struct node *node, struct storage *st, uint64_t read);
void storage_job_on_disk(struct node *node, struct storage *st, disk_ticket ticket, bool failed);
void storage_job_on_timer(struct node *node, struct storage *st, uint32_t timer);

/* order.c: decides when pages are written and runs are merged. */
void storage_keep_order(struct node *node, struct storage *st);
void storage_load(struct node *node, struct storage *st); /* loads the initial data of the run */
/* Called when the job's pages are durable. */
void storage_install(struct node *node, struct storage *st, struct storage_job *job);

/* root.c: the record that a restart begins with. */
void storage_root_make(struct node *node, struct storage *st, struct storage_job *job, const struct storage_base *base);
bool storage_root_load(struct node *node, struct storage *st); /* false: there is none */

/* field.c: adds a field to all posts. */
void storage_field_arm(struct node *node, const struct storage *st);
void storage_field_begin(struct node *node, struct storage *st);
/* Called when the new table is written; it replaces the old one. */
void storage_field_end(struct node *node, struct storage *st);
/* Whether the row still lacks the field. */
bool storage_field_is_due(const struct storage *st, const struct storage_row *row);
uint32_t storage_field_bytes(uint32_t bytes); /* size of a row with the field */
bool storage_field_waits(struct node *node, struct storage *st, const struct request *request);

/* data.c, questions.c: data models. */
enum { DATA_POST = 300 }; /* bytes of a post, wherever one is kept */
/* Fills the tree with the shop's data. */
void storage_fill(struct node *node, struct storage *st, struct storage_tree *tree);
/* Answers a query, or a read of a key from data_key. The reply's `value` is a list. */
struct reply storage_answer(struct node *node, struct storage *st, const struct request *request);

/* storage.c */
void *storage_queue_add(struct node *node, struct storage_queue *queue, size_t bytes);
void storage_request(struct node *node, struct storage *st, const struct request *request);
/* Rewrites a row that was read. No client waits for this. */
void storage_write_again(struct node *node, struct storage *st, const struct storage_row *row);
void storage_go_on(struct node *node, struct storage *st); /* continues with writes that are durable */

extern const struct parameter storage_parameters[];
extern const struct claim storage_claims[];
extern const struct boundary storage_boundaries[];
const char *storage_check_params(const void *params, size_t nodes);

extern const struct model storage_model;

#endif
