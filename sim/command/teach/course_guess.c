#include "sim/command/teach/course_guess.h"

#include "sim/command/report/report.h"
#include "sim/study/practice/guess.h"

#include <stdio.h>
#include <string.h>

static const struct course_guess guesses[] = {
    {1, "Sixteen machines keep user sessions, and one of them crashes. What share of the requests succeeds meanwhile?",
     4, 3},
    {2,
     "A server is down for one minute every hour, and its users retry for ten seconds. What share of their requests "
     "succeeds?",
     1, 1},
    {3, "A server goes down for an upgrade. How long does the balancer take to notice?", 0, 1},
    {4,
     "A partition separates three etcd nodes from the other two, with clients on both sides. What share of the writes "
     "is served?",
     0, 1},
    {5, "Cassandra replies from the nearest replica. What share of the reads is stale, without any partition?", 4, 2},
    {6, "A partition cuts off the leader of a Raft cluster. How long does it take to elect another one?", 3, 2},
    {7, "A timeline shows the newest posts of followed users. How many requests does it take with a key-value store?",
     1, 2},
    {8, "One key in a thousand gets half of all requests, and there are four shards. What share of the reads succeeds?",
     6, 1},
    {9,
     "Four shards become five, and a key belongs to shard \"hash modulo number of shards\". What share of the keys "
     "moves?",
     0, 0},
    {10, "A store without a leader serves both sides of a partition. What share of the reads is stale meanwhile?", 2,
     4},
    {11, "An app loads a shop's page over 3G, with a REST call for each user, order and list. What is the median wait?",
     0, 4},
    {12,
     "Consumers commit messages before they process them, and one crashes every two seconds. Of 24,000 messages, how "
     "many are lost?",
     5, 1},
    {13,
     "A thousand readers per second want one key, whose query takes 200 ms. It expires. How many queries does the "
     "database get at the same time?",
     0, 1},
    {14,
     "Five applications increment a counter under a lock that expires after 2 s. Twelve times, one of them is paused "
     "for 3 s. How many increments are lost?",
     0, 0},
    {15,
     "One in a hundred replies from the payment provider is lost, and clients retry. Of a million orders, how many are "
     "paid "
     "twice?",
     0, 0},
    {16,
     "A server fails once a month for half an hour; its zone, its region, maintenance and bad deployments add to that. "
     "How long is it down in a year?",
     0, 2},
    {17,
     "A shop writes an order to its database, and then sends a message. The server crashes every minute. Of a million "
     "orders, how many lack their message?",
     0, 0},
    {18,
     "A limit of 100 requests a minute is counted per calendar minute. What multiple of the limit can a user send "
     "within "
     "one minute?",
     0, 0},
    {19,
     "A service issues 3,000 ids per second on several machines. One of them restarts, and its clock goes back by two "
     "seconds. How many ids are issued twice?",
     0, 0},
    {20, "Each post is copied to all followers of its author. How many writes does a post cause on average?", 0, 0},
    {21,
     "A balancer forwards whole connections, which clients never close. A fifth server is added. What share of the "
     "requests does it get?",
     0, 0},
    {22, "A page is 20.5 KiB as JSON. How large is it in Protocol Buffers?", 1, 0},
    {24,
     "A cache serves four reads in five, and the database can serve the rest. All cache nodes restart, and are empty. "
     "What share of the reads succeeds half a minute later?",
     1, 1},
    {.number = 0}};

const struct course_guess *course_guess_of(int number) {
    for (const struct course_guess *guess = guesses; guess->number != 0; guess++) {
        if (guess->number == number) {
            return guess;
        }
    }
    return NULL;
}

bool course_guess_ask(const struct course_guess *guess, const char *metric, double *value) {
    char line[128];
    printf("What do you expect?\n");
    report_wrapped(stdout, guess->words, 0, 0);
    for (;;) {
        printf("Your guess, %s (Enter: just show me): ", guess_form(metric));
        fflush(stdout);
        if (fgets(line, sizeof line, stdin) == NULL || line[strspn(line, " \n")] == '\0') {
            printf("\n");
            return false;
        }
        line[strcspn(line, "\n")] = '\0';
        if (guess_read(metric, line, value)) {
            printf("\n");
            return true;
        }
        printf("Found \"%s\"; expected %s.\n", line, guess_form(metric));
    }
}
