#include "sim/scenario/key_order.h"

#include "sim/base/compare.h"
#include "sim/base/memory.h"
#include "sim/scenario/designs.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

int key_order_compare(const char *one, const char *other) {
    static const char digits[] = "0123456789";
    for (;; one++, other++) {
        const size_t own = strspn(one, digits), others = strspn(other, digits);
        if (own > 0 && others > 0 && own != others) {
            return compare_unsigned(own, others);
        }
        if (*one != *other || *one == '\0') {
            return compare_unsigned((unsigned char)*one, (unsigned char)*other);
        }
    }
}

static int compare_members(const void *left, const void *right) {
    const cJSON *const *one = left, *const *other = right;
    return key_order_compare((*one)->string, (*other)->string);
}

static void sort_by_name(cJSON *object) {
    if (!cJSON_IsObject(object) || object->child == NULL || object->child->next == NULL) {
        return;
    }
    const size_t count = (size_t)cJSON_GetArraySize(object);
    cJSON **members = (cJSON **)memory_new(count, sizeof(cJSON *));
    for (size_t i = 0; i < count; i++) {
        members[i] = cJSON_DetachItemViaPointer(object, object->child);
    }
    qsort((void *)members, count, sizeof(cJSON *), compare_members);
    for (size_t i = 0; i < count; i++) {
        cJSON_AddItemToArray(object, members[i]); /* keeps its key */
    }
    free((void *)members);
}

static cJSON *member(const cJSON *object, const char *key) {
    return cJSON_IsObject(object) ? cJSON_GetObjectItemCaseSensitive(object, key) : NULL;
}

/* Moves the system of this name, if `left` still has it. */
static void move_system(cJSON *left, const cJSON *name, cJSON *to) {
    cJSON *system = cJSON_IsString(name) ? member(left, name->valuestring) : NULL;
    if (system != NULL) {
        cJSON_AddItemToArray(to, cJSON_DetachItemViaPointer(left, system));
    }
}

static void move_all(cJSON *from, cJSON *to) {
    while (from->child != NULL) {
        cJSON_AddItemToArray(to, cJSON_DetachItemViaPointer(from, from->child));
    }
}

static void move_dependencies(cJSON *left, const cJSON *system, cJSON *to) {
    const cJSON *uses = member(system, "uses"), *use, *name;
    cJSON *found = cJSON_CreateObject();
    cJSON_ArrayForEach(use, uses) {
        const cJSON *names = cJSON_IsObject(use) ? member(use, "system") : use;
        move_system(left, names, found);
        cJSON_ArrayForEach(name, names) {
            move_system(left, name, found);
        }
    }
    sort_by_name(found);
    move_all(found, to);
    cJSON_Delete(found);
}

static void sort_systems(const cJSON *root, cJSON *systems) {
    cJSON *left = cJSON_CreateObject();
    move_all(systems, left);
    sort_by_name(left);
    for (const cJSON *load = designs_next_workload(root, NULL); load != NULL;
         load = designs_next_workload(root, load)) {
        move_system(left, member(load, "target"), systems);
    }
    for (const cJSON *system = systems->child; system != NULL; system = system->next) { /* the list grows meanwhile */
        move_dependencies(left, system, systems);
    }
    move_all(left, systems);
    assert(left->child == NULL);
    cJSON_Delete(left);
}

void key_order_sort(cJSON *root) {
    cJSON *systems = member(root, "systems");
    const cJSON *system;
    sort_by_name(member(root, "workloads"));
    sort_by_name(member(root, "tables"));
    cJSON_ArrayForEach(system, systems) {
        sort_by_name(member(system, "endpoints"));
        sort_by_name(member(system, "consumes"));
        if (member(system, "endpoints") != NULL || member(system, "consumes") != NULL) { /* its steps name them */
            sort_by_name(member(system, "uses"));
        }
    }
    if (cJSON_IsObject(systems) && cJSON_GetArraySize(systems) > 1) {
        sort_systems(root, systems);
    }
}
