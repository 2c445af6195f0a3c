/* The graph of followers, from a list of edges: users have the names that the list gives them. */
#include "sim/base/name_table.h"
#include "sim/base/text.h"
#include "sim/format/csv.h"
#include "sim/inputs/graph.h"
#include "sim/scenario/read/reader.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <strings.h>

struct edges {
    struct reader *reader;
    struct graph_edge *edges;
    uint32_t edge_count, edge_capacity;
    const char **names;
    uint32_t name_count, name_capacity;
    struct name_table numbers;
};

static uint32_t number_of(struct edges *edges, const char *name) {
    struct arena *arena = edges->reader->arena;
    uint32_t number = name_table_number(&edges->numbers, name);
    if (number != UINT32_MAX) {
        return number;
    }
    edges->names =
        arena_array_reserve(arena, edges->names, edges->name_count, &edges->name_capacity, sizeof *edges->names);
    edges->names[edges->name_count] = arena_text(arena, name);
    return name_table_add(&edges->numbers, edges->names[edges->name_count++]);
}

static void add_edge(struct edges *edges, const char *follower, const char *followee) {
    struct graph_edge edge = {.follower = number_of(edges, follower)};
    edge.followee = number_of(edges, followee);
    edges->edges = arena_array_reserve(edges->reader->arena, edges->edges, edges->edge_count, &edges->edge_capacity,
                                       sizeof *edges->edges);
    edges->edges[edges->edge_count++] = edge;
}

static int compare_edges(const void *a, const void *b) {
    const struct graph_edge *one = a, *other = b;
    int order = (one->followee > other->followee) - (one->followee < other->followee);
    return order != 0 ? order : (one->follower > other->follower) - (one->follower < other->follower);
}

/* Drops duplicate edges and self-loops. */
static void take_over(struct edges *edges, struct graph_config *graph) {
    uint32_t kept = 0;
    if (edges->edge_count > 0) {
        qsort(edges->edges, edges->edge_count, sizeof *edges->edges, compare_edges);
    }
    for (uint32_t i = 0; i < edges->edge_count; i++) {
        struct graph_edge edge = edges->edges[i];
        if (edge.follower != edge.followee && (kept == 0 || compare_edges(&edges->edges[kept - 1], &edge) != 0)) {
            edges->edges[kept++] = edge;
        }
    }
    graph->left_out = edges->edge_count - kept;
    graph->edges = edges->edges;
    graph->edge_count = kept;
    graph->names = edges->names;
    graph->users = edges->name_count;
}

/* ---- A file of edges ---- */

enum role { ROLE_OF_NOBODY, ROLE_OF_FOLLOWER, ROLE_OF_FOLLOWEE };

/* The role that a column's name gives it. */
static enum role role_of(const char *name) {
    static const char *const followers[] = {"follower", "follower_id", "source", "from", "fromnodeid", "src", NULL};
    static const char *const followees[] = {"followee", "followee_id", "followed", "followed_id", "following",
                                            "target",   "to",          "tonodeid", "dst",         NULL};
    for (uint32_t i = 0; followers[i] != NULL; i++) {
        if (strcasecmp(name, followers[i]) == 0) {
            return ROLE_OF_FOLLOWER;
        }
    }
    for (uint32_t i = 0; followees[i] != NULL; i++) {
        if (strcasecmp(name, followees[i]) == 0) {
            return ROLE_OF_FOLLOWEE;
        }
    }
    return ROLE_OF_NOBODY;
}

struct columns {
    uint32_t follower, followee;
    uint32_t count; /* number of columns, if there is no header line; else 0 */
    char separator;
};

static bool is_number(const char *text) {
    return *text != '\0' && text[strspn(text, "0123456789")] == '\0';
}

static uint32_t count_numbers(const struct csv_row *row) {
    uint32_t count = 0;
    for (uint32_t i = 0; i < row->count; i++) {
        count += is_number(row->cells[i].text);
    }
    return count;
}

/* Finds the columns by the names in the first line; false if it has no names. If only one of the two columns is named,
 * the adjacent column is taken as the other. */
static bool find_columns(const struct csv_row *row, struct columns *columns) {
    uint32_t found[] = {UINT32_MAX, UINT32_MAX, UINT32_MAX};
    for (uint32_t i = 0; i < row->count; i++) {
        enum role role = role_of(row->cells[i].text);
        found[role] = found[role] == UINT32_MAX ? i : found[role];
    }
    uint32_t follower = found[ROLE_OF_FOLLOWER], followee = found[ROLE_OF_FOLLOWEE];
    if ((follower == UINT32_MAX && followee == UINT32_MAX) || *csv_text(row, 0) == '{') {
        return false; /* no names, or a line of JSON */
    }
    columns->follower = follower != UINT32_MAX ? follower : followee == 0 ? 1 : 0;
    columns->followee = followee != UINT32_MAX ? followee : follower == 0 ? 1 : 0;
    return true;
}

/* Whether the row has names above columns of numbers: "id_1,id_2" is not an edge. */
static bool is_header(const struct csv_row *first, const char *next) {
    struct csv_row second = {0};
    csv_read_row(&next, csv_separator(next), &second);
    const bool is_it =
        count_numbers(first) == 0 && second.count == first->count && count_numbers(&second) == first->count;
    csv_row_free(&second);
    return is_it;
}

/* The problem with this row; NULL: none. */
static const char *problem_of(const struct csv_row *row, const struct columns *columns) {
    if (row->open_quote != NULL) {
        return "has a quote that is never closed; expected another \"";
    }
    if (columns->count != 0 && row->count != columns->count) {
        return "has a different number of fields than the previous line, like a list of neighbours; expected one edge "
               "per line, such as \"12,7\": 12 follows 7";
    }
    for (uint32_t i = 0; i < 2; i++) {
        const uint32_t column = i == 0 ? columns->follower : columns->followee;
        const char *name = csv_text(row, column), *at = column < row->count ? row->cells[column].at : "";
        const bool has_tab = memchr(at, '\t', strnlen(at, strlen(name))) != NULL;
        const bool is_list = has_tab || (columns->separator != ',' && strchr(name, ',') != NULL);
        if (is_list || name[strspn(name, "|-<>=:{}[]\",;")] == '\0' || *name == '{') {
            return "is not an edge; expected two users, such as \"12,7\": 12 follows 7";
        }
    }
    return NULL;
}

#define NAMELESS "does not say which user is the follower; expected columns named \"follower\" and \"followee\""

static void refuse_row(struct edges *edges, uint32_t file, const char *text, const char *row, const char *problem) {
    struct text_place place = {text, 1, 1};
    const size_t length = strcspn(row, "\r\n");
    text_place_advance(&place, row);
    problems_add(&edges->reader->source->problems, file, place.line, 1, "\"%.*s\" %s", length < 60 ? (int)length : 60,
                 row, problem);
}

/* The separator of the first line that is neither empty nor a comment. */
static char first_separator(const char *text, struct csv_row *row) {
    while (csv_next_row(&text, '\n', row)) {
        const char *line = row->cells[0].text;
        if (line[strspn(line, ",; ")] != '\0') {
            return csv_separator(row->cells[0].at);
        }
    }
    return ',';
}

static void read_edge_lines(struct edges *edges, const char *text, uint32_t file) {
    struct csv_row row = {0};
    struct columns columns = {.follower = 0, .followee = 1, .separator = first_separator(text, &row)};
    const char *at = text, *problem = NULL;
    for (bool is_first = true; problem == NULL && csv_next_row(&at, columns.separator, &row); is_first = false) {
        const bool has_names = is_first && is_header(&row, at);
        if (is_first && (find_columns(&row, &columns) || (row.count == 2 && has_names))) {
            continue;
        }
        columns.count = is_first ? row.count : columns.count;
        problem = has_names && row.count > 2 ? NAMELESS : problem_of(&row, &columns);
        if (problem == NULL) {
            add_edge(edges, csv_text(&row, columns.follower), csv_text(&row, columns.followee));
        }
    }
    if (problem != NULL) {
        refuse_row(edges, file, text, row.cells[0].at, problem);
    } else if (edges->edge_count == 0) {
        problems_add(&edges->reader->source->problems, file, 1, 1,
                     "found no edge; expected \"follower,followee\" in each line");
    }
    csv_row_free(&row);
}

static void read_edge_file(struct edges *edges, const cJSON *item) {
    uint32_t file = 0;
    char *text = reader_file(edges->reader, item, "a file with \"follower,followee\" in each line", &file);
    if (text != NULL) {
        read_edge_lines(edges, text, file);
        free(text);
    }
}

static const char *name_of(struct reader *reader, const cJSON *item) {
    char text[32];
    if (cJSON_IsString(item)) {
        return item->valuestring;
    }
    if (!cJSON_IsNumber(item)) {
        reader_fail_expected(reader, item, "a user: a number or a name");
        return NULL;
    }
    snprintf(text, sizeof text, "%.17g", item->valuedouble);
    return arena_text(reader->arena, text);
}

static void read_edge_array(struct edges *edges, const cJSON *item) {
    struct reader *reader = edges->reader;
    uint32_t count = reader_array(reader, item, 1, JSON_MOST_VALUES, "an array of pairs [follower, followee]"), i = 0;
    const cJSON *child;
    cJSON_ArrayForEach(child, item) {
        size_t mark = reader_enter_element(reader, i++);
        if (count != UINT32_MAX && reader_array(reader, child, 2, 2, "a pair [follower, followee]") == 2) {
            const char *follower = name_of(reader, child->child), *followee = name_of(reader, child->child->next);
            if (follower != NULL && followee != NULL) {
                add_edge(edges, follower, followee);
            }
        }
        reader_leave(reader, mark);
    }
}

/* The resolved scenario holds the edges themselves, so that it runs without the file. For a long file, it holds the
 * path instead. */
static void put_edges_into(cJSON *item, const struct graph_config *graph) {
    enum { MOST_INSIDE = 10000 };
    if (graph->edge_count > MOST_INSIDE) {
        return;
    }
    cJSON *array = cJSON_CreateArray();
    for (uint64_t i = 0; i < graph->edge_count; i++) {
        const char *pair[] = {graph->names[graph->edges[i].follower], graph->names[graph->edges[i].followee]};
        cJSON_AddItemToArray(array, cJSON_CreateStringArray(pair, 2));
    }
    cJSON_ReplaceItemInObjectCaseSensitive(item, "edges", array);
}

void read_edges(struct reader *reader, cJSON *graph_item, struct graph_config *graph) {
    const cJSON *item = json_get(graph_item, "edges");
    struct edges edges = {.reader = reader};
    uint32_t before = reader->source->problems.count;
    size_t mark = reader_enter(reader, "edges");
    if (cJSON_IsString(item)) {
        read_edge_file(&edges, item);
    } else {
        read_edge_array(&edges, item);
    }
    reader_leave(reader, mark);
    name_table_free(&edges.numbers);
    take_over(&edges, graph);
    graph->file = cJSON_IsString(item) ? arena_text(reader->arena, item->valuestring) : NULL;
    if (cJSON_IsString(item) && reader->source->problems.count == before) {
        put_edges_into(graph_item, graph);
    }
}
