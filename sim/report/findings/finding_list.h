/* The findings of a run in words. Every command and format shows the same list of them. A list has no pointers, so it
 * can travel between processes. The same type holds a pool of many runs. */
#ifndef SIM_REPORT_FINDINGS_FINDING_LIST_H
#define SIM_REPORT_FINDINGS_FINDING_LIST_H

#include "sim/base/text.h"
#include "sim/check/verdict.h"
#include "sim/diagnose/limit_setting.h"
#include "sim/format/json.h"
#include "sim/format/json_write.h"
#include "sim/judge/findings/finding.h"
#include "sim/run/words/phrase.h"

/* The limit behind a finding (sim/diagnose/limiting_setting.h). */
struct finding_limit {
    char setting[LIMIT_NAME_BYTES];   /* in the product's words: "initLimit"; "": the finding has no limit */
    char parameter[LIMIT_NAME_BYTES]; /* of the model, or a key of the workload */
    char words[208];                  /* "the copy needs about 41 s; initLimit allows 20 s" */
    /* A stored finding lacks the rest. */
    bool is_of_clients;
    uint32_t owner;  /* the index of the system, or of the workload */
    int64_t helping; /* a value of the parameter with which the finding is gone, or halved */
};

/* A pool, a baseline and a stored comparison know a finding by its key: its kind, period, `subject` and `when`. So
 * these must not depend on chance. Only the regions that a fault leaves without service may: a pool has the subject of
 * the run with `seed`. Code that decides something reads `fact`. */
struct run_finding {
    struct finding fact;        /* of the run with `seed`; a stored finding has only a part of it */
    struct phrase subject;      /* checks, regions, a kind of request, a fault or a node */
    struct phrase subject_name; /* in the sentence, if it differs: "Oregon 1" for "store/3"; or "" */
    struct phrase when;         /* "from 10 s to 20 s"; "": the whole run */
    struct phrase detail;       /* a sentence without a full stop, from the run with `seed`; may be "" */
    double least;               /* of the value, in the runs that have the finding */
    bool is_told_by_detail;     /* the detail replaces the sentence of its kind */
    bool lacks_suspected_cause; /* its sentence does not say which fault or phase it happens in; not stored */
    struct finding_limit limit; /* of a pool: from any run that has one, the first in the order of their words */
    bool details_differ;        /* between the runs */
    bool subjects_differ;       /* likewise */
    uint64_t runs;              /* that have it */
    uint64_t seed;              /* of the run with the greatest value; the lowest of these */
};

enum { FINDINGS_MOST = 40 };

/* An all-zero struct is an empty pool. The most serious findings come first. If there are too many, the last ones are
 * left out. */
struct findings {
    uint64_t runs;
    uint64_t seed; /* of a single run */
    uint32_t count;
    bool is_cut; /* some were left out */
    struct run_finding items[FINDINGS_MOST];
};

/* Begins the list of one run. */
void findings_begin(struct findings *findings, uint64_t seed);
/* Adds a finding of that run, unless one has its key. The list sets its `least`, `runs` and `seed`. */
void findings_add_judged(struct findings *findings, const struct run_finding *finding);
/* The same for one that no run's judge has made, such as that of a hunt. It gets the usual level of its kind. */
void findings_add(struct findings *findings, const struct run_finding *finding);
void findings_add_detail(struct findings *findings, enum finding_kind kind, const char *subject, struct phrase detail);

/* Adds other runs to a pool. The result does not depend on the order in which runs are added. */
void findings_pool(struct findings *pool, const struct findings *more);
void findings_pool_one(struct findings *pool, const struct run_finding *finding); /* it leaves `pool->runs` alone */
bool finding_is_same(const struct run_finding *a, const struct run_finding *b);
/* One kind of finding takes one entry of a report for each fault, although it may need several sentences. */
bool finding_shares_entry(const struct run_finding *a, const struct run_finding *b);
int finding_compare(const struct run_finding *a, const struct run_finding *b); /* in the order of a list */

/* The bytes at the start of the struct that are in use. */
size_t findings_bytes(const struct findings *findings);
struct findings *findings_copy(const struct findings *findings); /* of only these, so add nothing to it; free() it */

const struct run_finding *findings_find(const struct findings *findings,
                                        enum finding_kind kind); /* the first; or NULL */
/* The same kind of finding in the same period, and for a violation the same subject; NULL: there is none. */
const struct run_finding *findings_find_alike(const struct findings *findings, const struct run_finding *finding);
bool findings_need_no_fault(const struct findings *findings); /* one of them */
uint32_t findings_count(const struct findings *findings, enum finding_level level);
uint32_t findings_count_warnings(const struct findings *findings); /* their entries */

/* A finding that several pools share, such as those of the designs in a comparison. */
struct finding_group {
    struct run_finding finding; /* with the range of all their values */
    uint64_t runs;              /* of all these pools */
    uint32_t *members, count;   /* indices of the pools, ascending */
};
struct finding_groups {
    struct finding_group *items; /* in the order of a list */
    uint32_t count, warnings;    /* `warnings`: their entries */
};
/* Findings stay apart if their details or frequencies differ. So does a warning that only some runs have. */
struct finding_groups findings_group(const struct findings *const *pools, uint32_t count);
void finding_groups_free(struct finding_groups *groups);

/* ---- finding_words.c ---- */

/* Appends the sentence, without a full stop. `runs` is the number of runs in the pool. */
void finding_add_sentence(const struct run_finding *finding, uint64_t runs, struct text *out);
struct phrase finding_words(const struct run_finding *finding); /* the same, for a single run */
/* For people: the sentence, and then that of its limit. Not every command looks for limits, so it is apart. */
void finding_add_with_limit(const struct run_finding *finding, uint64_t runs, struct text *out);
/* Appends one line for each finding: "warning region-down: clients in Tokyo are not served ...". */
void findings_add_lines(const struct findings *findings, struct text *out);
void finding_add_line(const struct run_finding *finding, uint64_t runs, struct text *out);
struct phrase findings_warning_words(uint32_t warnings); /* ", with 2 warnings"; "" for none */
struct phrase finding_group_members(const struct finding_group *group, uint32_t pool_count); /* "1 2 5", "all" */
/* "HOLDS, with 2 warnings", where there is no room for more */
struct phrase findings_verdict(enum verdict verdict, uint32_t warnings);

/* ---- worst.c ---- */

/* The failure or the warning that tells of the worst that happened; NULL: none does. */
const struct run_finding *findings_find_worst(const struct findings *findings);
/* The finding which says that every run lacked evidence (sim/judge/vacuous.h); NULL: some run had it. */
const struct run_finding *findings_find_lack(const struct findings *findings);
const struct run_finding *findings_find_doubt(const struct findings *findings); /* the first; NULL: none */
/* Whether `one` says all that `other` says, apart from its figure: if nobody is served, no write succeeds. */
bool finding_includes(const struct run_finding *one, const struct run_finding *other);
/* "nobody is served for 17 s". `fault_s` is the length of its period; 0: unknown. */
struct phrase finding_brief(const struct run_finding *finding, double fault_s);

/* ---- finding_json.c ---- */

void findings_put(const struct findings *findings, struct json_writer *json); /* the member "findings" */
void run_finding_put(const struct run_finding *finding, uint64_t runs, struct json_writer *json);
/* The released member "alarms" of a run. */
void findings_put_alarms(const struct findings *findings, enum verdict verdict, struct json_writer *json);
/* Reads what run_finding_put wrote. A kind that is gone becomes FINDING_STORED. False: it is damaged. */
bool run_finding_read(const cJSON *from, struct run_finding *finding);

#endif
