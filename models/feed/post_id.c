/* Post numbers in the style of Snowflake (Twitter, 2010). Like Instagram's ids, they contain the author (Instagram
 * Engineering, Sharding & IDs, 2012). 33 bits hold the time in units of 65,536 ns, which is enough for 156 hours. The
 * other 30 bits hold the user, as much of the time within the unit as fits, and a few bits that distinguish
 * simultaneous actions of the user. From 2^27 users on, these take one or two bits more, and the unit grows alike. */
#include "models/feed/feed.h"

enum { UNIT_BITS = 16, LIST_BITS = 27, LEAST_LOW_BITS = 2 };

void feed_numbers_init(struct feed_numbers *numbers, uint32_t users) {
    numbers->own_bits = graph_post_key_bits(users);
    numbers->user_bits = 1;
    while (users >> numbers->user_bits != 0) {
        numbers->user_bits++;
    }
}

static uint32_t unit_bits(const struct feed_numbers *numbers) {
    return UNIT_BITS + numbers->own_bits - OLD_POST_KEY_BITS;
}

/* Returns how many bits of a post number hold the time within a unit. */
static uint32_t fraction_bits(const struct feed_numbers *numbers) {
    uint32_t room = numbers->own_bits - numbers->user_bits - LEAST_LOW_BITS;
    return room < unit_bits(numbers) ? room : unit_bits(numbers);
}

/* Units are numbered from 1, so that no post's number equals the key of a list. Old posts have the first units. */
int64_t feed_number(const struct feed_numbers *numbers, sim_time at, uint64_t user, uint64_t low) {
    assert(at <= FEED_LONGEST_RUN);
    uint64_t time = at > 0 ? (uint64_t)at : 0, unit = 1 + numbers->old_posts + (time >> unit_bits(numbers));
    uint32_t fraction = fraction_bits(numbers), low_bits = numbers->own_bits - numbers->user_bits - fraction;
    uint64_t within = (time & ((1u << unit_bits(numbers)) - 1)) >> (unit_bits(numbers) - fraction);
    return (int64_t)(unit << numbers->own_bits | user << (fraction + low_bits) | within << low_bits |
                     (low & ((UINT64_C(1) << low_bits) - 1)));
}

int64_t feed_old_number(const struct feed_numbers *numbers, uint64_t user, uint32_t index) {
    return (int64_t)((1 + (uint64_t)index) << numbers->own_bits | user << (numbers->own_bits - numbers->user_bits));
}

int64_t feed_old_post(const struct feed_numbers *numbers, int64_t number) {
    const uint64_t index = (uint64_t)(number >> numbers->own_bits) - 1;
    return index < numbers->old_posts ? graph_old_post(feed_number_user(numbers, number), (uint32_t)index) : 0;
}

uint64_t feed_number_user(const struct feed_numbers *numbers, int64_t number) {
    return ((uint64_t)number & ((UINT64_C(1) << numbers->own_bits) - 1)) >> (numbers->own_bits - numbers->user_bits);
}

bool feed_number_is_odd(int64_t number) {
    return (number & 1) != 0;
}

bool feed_number_is_of_run(const struct feed_numbers *numbers, int64_t number) {
    return number >> numbers->own_bits > (int64_t)numbers->old_posts;
}

/* The list takes three bits in the middle of the user's. */
uint64_t feed_key(enum feed_list list, uint64_t user) {
    return user >> LIST_BITS << OLD_POST_KEY_BITS | (uint64_t)list << LIST_BITS | (user & ((1u << LIST_BITS) - 1));
}
