/* Linked lists of table entries, which refer to each other by key. */
#include "models/queue/broker.h"

#include <assert.h>

static struct mq_link *link_of(const struct node_table *table, uint64_t id) {
    return node_table_find(table, id);
}

static void put_behind(const struct node_table *table, struct mq_list *list, uint64_t before, struct mq_link *link) {
    assert(link->before == 0 && link->after == 0 && list->first != link->id); /* it is in no list yet */
    uint64_t after = before != 0 ? link_of(table, before)->after : list->first;
    link->before = before;
    link->after = after;
    *(before != 0 ? &link_of(table, before)->after : &list->first) = link->id;
    *(after != 0 ? &link_of(table, after)->before : &list->last) = link->id;
    list->count++;
}

void mq_list_push(const struct node_table *table, struct mq_list *list, struct mq_link *link) {
    put_behind(table, list, list->last, link);
}

/* The search is short: most entries are new and go to the end, or return to a position near the beginning. */
void mq_list_insert(const struct node_table *table, struct mq_list *list, struct mq_link *link) {
    uint64_t before = 0, next = list->first;
    if (list->last < link->id) {
        before = list->last;
        next = 0;
    }
    while (next != 0 && next < link->id) {
        before = next;
        next = link_of(table, next)->after;
    }
    put_behind(table, list, before, link);
}

void mq_list_remove(const struct node_table *table, struct mq_list *list, struct mq_link *link) {
    /* The entry is in this list, and not in another one. */
    assert((link->before == 0) == (list->first == link->id) && (link->after == 0) == (list->last == link->id));
    *(link->before != 0 ? &link_of(table, link->before)->after : &list->first) = link->after;
    *(link->after != 0 ? &link_of(table, link->after)->before : &list->last) = link->before;
    link->before = link->after = 0;
    list->count--;
    assert((list->count == 0) == (list->first == 0));
}
