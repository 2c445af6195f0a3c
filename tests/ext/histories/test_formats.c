/* Every format of recorded histories: what is read from a file, or where and why it is rejected. */
#include "sim/ext/histories/history/recorded.h"

#include "sim/base/text.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#include "tests/support/check_main.h"

#define HEADER "index,process,kind,key,value,expected,result,invoked_ns,completed_ns,outcome"

/* A file with a single read of this value, and the history parsed from it. */
#define EDN(value) "{:process 0, :type :ok, :f :read, :value " value "}"
#define JSON(value) "[{\"process\": 0, \"type\": \"ok\", \"f\": \"read\", \"value\": " value "}]"
#define VALUE(value) "line 1: process 0 read " value " [?-1]\n"
#define NO_OPERATION "expected an operation, a map such as {:process 0, :type :invoke, :f :read}"
#define NO_DUMP "expected r(KEY,VALUE,SESSION,TRANSACTION) or w(...), with whole numbers"
#define NO_ESCAPE "this escape is not one of \\n \\t \\r \\b \\f \\\\ \\\" \\/ or \\uXXXX"

/* Each case has a file, and the operations read from it, each with the positions of its events ("?": not in the file).
 * The number of events that belong to no client follows, or the location of an error. */
static const struct {
    const char *file, *read;
} files[] = {
    /* strings and characters */
    {EDN("\"a\\n\\t\\r\\b\\f\\\"\\\\\\/\\'z\""), VALUE("\"a␊␉␍␈␌\"\\/'z\"")},
    {EDN("\"\\u0041\\u007f\\u0080\\u00e9\\u07ff\\u0800\\u20ac\\uffff\\ud83d\\uDE00\""),
     VALUE("\"A␡·\303\251\337\277\340\240\200\342\202\254·\360\237\230\200\"")},
    {EDN("\"\\ud83d\\u0041 \\ud83dx \\udc00\""), VALUE("\"\\ud83dA \\ud83dx \\udc00\"")},
    {EDN("\"\\ud800\\udc00\\udbff\\udfff\\ud83d\\ue000\""),
     VALUE("\"\360\220\200\200\364\217\277\277\\ud83d\356\200\200\"")},
    {EDN("\"two\n"
         "lines\""),
     VALUE("\"two␊lines\"")},
    {EDN("\"\n\"") " ]", "2:4: this bracket closes nothing"},
    {EDN("\"\\q\""), "1:43: " NO_ESCAPE},
    {EDN("\"\\u12g4\""), "1:43: " NO_ESCAPE},
    {"\"\\", "1:2: " NO_ESCAPE},
    {"\"\\u12", "1:2: " NO_ESCAPE},
    {"\"ab\\n", "1:1: this string has no closing quote"},
    {EDN("[\\a \\newline \\( \\u0041]"), VALUE("[\\a \\newline \\( \\u0041]")},
    {"\\", "1:1: the file ends after a backslash; expected a character"},
    /* numbers */
    {EDN("[5N +5 -5 007 1e3 1.50 2/3 0x1F 12M]"), VALUE("[5 5 -5 7 1000 1.5 2/3 0x1F 12M]")},
    {EDN("[9223372036854775807 -9223372036854775808 9223372036854775808]"),
     VALUE("[9223372036854775807 -9223372036854775808 9223372036854775808]")},
    {EDN("0.30000000000000004"), VALUE("0.30000000000000004")},
    {EDN("0.1"), VALUE("0.1")},
    {EDN("0.1000000000000000000000000000000000000"), VALUE("0.1")},
    {EDN("0.10000000000000000000000000000000000000"), VALUE("0.10000000000000000000000000000000000000")},
    {EDN("12345678901234567890123456789012"), VALUE("12345678901234567890123456789012")},
    {EDN("-"), VALUE("-")},
    {EDN("+a"), VALUE("+a")},
    {EDN("5z"), "1:42: \"5z\" is not a number"},
    {EDN("1234567890123456789012345678901234567890123z"),
     "1:42: \"1234567890123456789012345678901234567890\" is not a number"},
    {JSON("[1e3, 1.5, -2.0, 5]"), VALUE("[1000 1.5 -2 5]")},
    /* words */
    {EDN("[true false nil null :a ::b c :d/e]"), VALUE("[true false nil null :a :b c :d/e]")},
    {EDN(":"), "1:42: a keyword without a name"},
    {EDN("::"), "1:42: a keyword without a name"},
    {EDN("[#inst \"x\" #\"a+\" ##NaN #{2 1 1} {:b 2 :a 1} ^{:m 1} 7 #_ 8 #_ #_ 9 10 11]"),
     VALUE("[\"x\" \"a+\" NaN #{1 1 2} {:a 1 :b 2} 7 11]")},
    {JSON("[true, false, null, {\"b\": 2, \"a\": 1}]"), VALUE("[true false nil {\"a\" 1 \"b\" 2}]")},
    {JSON("nil"), "1:53: expected a JSON value, not \"nil\""},
    {JSON("tru"), "1:53: expected a JSON value, not \"tru\""},
    {"[{\"process\": 0, \"type\":\"invoke\",\"f\":\"read\"}, "
     "{\"process\":0,\"type\":\"ok\",\"f\":\"read\",\"value\":3}]",
     "line 1: process 0 read 3 [1-2]\n"},
    /* brackets */
    {"{:a ]", "1:5: expected '}' for the bracket of line 1, not ']'"},
    {"]", "1:1: this bracket closes nothing"},
    {"[{:type :ok}", "1:1: this bracket is never closed; expected ']'"},
    {"  [[", "1:4: this bracket is never closed; expected ']'"},
    {"{:a 1 :b}", "1:1: this map has a key without a value"},
    {"[{:a #_}]", "1:2: this map has a key without a value"},
    {"[^]", "1:3: expected a datum after #_ or ^"},
    {"#", "1:1: a # with nothing after it"},
    {"[# 1]", "1:2: a # with nothing after it"},
    {"[{\"a\": (1)}]", "1:8: JSON has no parentheses"},
    {"[{\"a\": \\b}]", "1:8: a backslash outside a string"},
    {"[{\"a\": #b}]", "1:8: JSON has no #"},
    {"[{\"a\": ^b}]", "1:8: JSON has no ^"},
    {"[{\"a\": ;b}]", "1:8: this character is not allowed here"},
    {"; a comment\n" EDN("1") " ; another", "line 2: process 0 read 1 [?-1]\n"},
    {EDN("1") "\n;last\n;", VALUE("1")},
    {EDN("1,\t\r\f\v"), VALUE("1")},
    /* events */
    {"{:process 1, :type :invoke, :f :read, :time 10}\n"
     "{:process :nemesis, :type :info, :f :kill}\n"
     "{:process -1, :type :info, :f :x}\n"
     "{:process [1], :type :info}\n"
     "{:process \"nemesis\", :type :info}\n"
     "{:process \"a\", :type :INVOKE, :f :write, :value 1, :key 7}\n"
     "{:process 1, :type \"Ok\", :f :read, :value 3, :time 20}\n"
     "{:process \"a\", :type :fail, :f :write, :value 1}",
     "line 1: process 1 read 3 [1-3]\n"
     "line 6: process \"a\" write key 7 1, failed [2-4]\n"
     "4 skipped\n"},
    {"{:process 1, :type :info, :f :write, :value 1}\n"
     "{:process 2, :type :info}\n"
     "{:process 3, :type :info, :f :read}\n"
     "{:process 4, :type :fail, :value 3}\n"
     "{:type :info, :f :write, :value 4}\n"
     "{:type :ok, :f :write, :value 5, :key :k, :time 9}",
     "line 1: process 1 write 1, outcome unknown [?-?]\n"
     "line 3: process 3 read, outcome unknown [?-?]\n"
     "line 4: process 4 3, failed [?-4]\n"
     "line 6: write key :k 5 [?-6]\n"
     "2 skipped\n"},
    {"{:type :invoke, :f :w, :value 1}\n"
     "{:type :invoke, :f :w, :value 2}\n"
     "{:type :invoke, :f :r}\n"
     "{:type :invoke, :f :w, :value 1, :key 5}\n"
     "{:type :ok, :f :w, :value 1, :key 5}\n"
     "{:type :ok, :f :w, :value 3}\n"
     "{:type :ok, :f :r, :value 1}\n"
     "{:type :info, :f :w, :value 2}",
     "line 1: w 3 [1-6]\n"
     "line 2: w 2, outcome unknown [2-?]\n"
     "line 3: r 1 [3-7]\n"
     "line 4: w key 5 1 [4-5]\n"},
    {"{:process 1, :type :invoke, :f :a}\n"
     "{:process 1, :type :ok, :f nil}\n"
     "{:process 1, :type :invoke, :f \"b\"}\n"
     "{:process 1, :type :invoke, :f :c}",
     "4:1: this process starts an operation although that of line 3 has not completed; expected one at a time"},
    {"[1]", "1:2: " NO_OPERATION},
    {"{:process 1}", "1:1: an operation needs a :type: :invoke, :ok, :fail or :info"},
    {"{:process 1, :type 5}", "1:20: an operation needs a :type: :invoke, :ok, :fail or :info"},
    {"{:process 1, :type :done}", "1:20: found :type \"done\"; expected :invoke, :ok, :fail or :info"},
    {"{:process 1, :type ok}", "line 1: process 1 [?-1]\n"},
    {"[]", ""},
    {"[[]]", "1:2: " NO_OPERATION},
    {"()", ""},
    /* files */
    {"", "1:1: the file is empty; a history without operations is []"},
    {" \n"
     "\t,\r",
     "1:1: the file is empty; a history without operations is []"},
    {"", "1:1: the file is empty; a history without operations is []"},
    {"hello world", "1:1: " NO_OPERATION},
    {"\n"
     "\n"
     " hello",
     "3:2: " NO_OPERATION},
    {"w", "1:1: " NO_OPERATION},
    {"[", "1:1: this bracket is never closed; expected ']'"},
    {"[ ]", ""},
    {"[[{\"process\": 1, \"type\": \"ok\"}]]", "1:2: " NO_OPERATION},
    /* tables */
    {HEADER "\n"
            "0,1,write,7,5,0,0,100,200,ok\r\n"
            "\n"
            "1,2,read,7,0,0,5,200,300,ok\n"
            "2,3,cas,18446744073709551615,6,5,1,150,150,fail\n"
            "3,4,increment,7,1,0,0,90,,info\n"
            "4,4,append,7,1,0,0,90,95,info\n"
            "5,9,request,0,0,0,0,100,101,ok",
     "line 6: process 4 increment key 7 1, outcome unknown [1-?]\n"
     "line 7: process 4 append key 7 1, outcome unknown [2-?]\n"
     "line 2: process 1 write key 7 5 [3-9]\n"
     "line 8: process 9 request key 0 0 [4-5]\n"
     "line 5: process 3 cas key 18446744073709551615 [5 6], failed [6-7]\n"
     "line 4: process 2 read key 7 5 [8-10]\n"},
    {"outcome,kind,process,key,value,expected,result,invoked_ns,completed_ns,more_2\n"
     "ok,expire,1,2,0,0,0,5,6,\n"
     "ok,expire,1,2,0,9,1,5,7,x,y\n",
     "line 2: process 1 write key 2 0 [1-3]\n"
     "line 3: process 1 cas key 2 [9 0] [2-4]\n"},
    {HEADER "\n", ""},
    {HEADER, ""},
    {"index,process,kind,key,value,wanted,result,invoked_ns,completed_ns,outcome\n",
     "1:1: the header has no column \"expected\"; expected the columns process, kind, key, value, expected, "
     "result, invoked_ns, completed_ns, outcome"},
    {"a;b\n", "1:1: the header has no column \"process\"; expected the columns process, kind, key, value, "
              "expected, result, invoked_ns, completed_ns, outcome"},
    {"a\tb", "1:1: the header has no column \"process\"; expected the columns process, kind, key, value, "
             "expected, result, invoked_ns, completed_ns, outcome"},
    {"Some words (x_1), more.", "1:1: " NO_OPERATION},
    {"a", "1:1: " NO_OPERATION},
    {",a\n", "1:2: " NO_OPERATION},
    {"a,,b\n", "1:1: " NO_OPERATION},
    {"," HEADER ",\n"
     "0,0,1,write,7,5,0,0,100,200,ok,\n",
     "line 2: process 1 write key 7 5 [1-2]\n"},
    {"1,2\n", "1:1: " NO_OPERATION},
    {"a,2\n", "1:1: " NO_OPERATION},
    {HEADER "\n"
            "0,1,transaction,7,5,0,0,100,200,ok\n",
     "2:5: kind: found \"transaction\"; expected another kind; to check transactions, use transactions.edn, which is "
     "next to this table"},
    {HEADER "\n"
            "0,1,frob,7,5,0,0,100,200,ok\n",
     "2:5: kind: found \"frob\"; expected read, write, cas, increment, append or request"},
    {HEADER "\n"
            "0,1,write,7,5,0,0,100,200,done\n",
     "2:27: outcome: found \"done\"; expected ok, fail or info"},
    {HEADER "\n"
            "0,1,write,7,5,0,0,100\n",
     "2:1: the line ends before its column \"completed_ns\""},
    {HEADER "\n"
            "0,,write,7,5,0,0,100,200,ok\n",
     "2:3: process: found \"\"; expected a whole number"},
    {HEADER "\n"
            "0,1x,write,7,5,0,0,100,200,ok\n",
     "2:3: process: found \"1x\"; expected a whole number"},
    {HEADER "\n"
            "0,1,write,18446744073709551616,5,0,0,100,200,ok\n",
     "2:11: key: found \"18446744073709551616\"; expected a whole number from 0 to 18446744073709551615"},
    {HEADER "\n"
            "0,1,write,7,9223372036854775808,0,0,100,200,ok\n",
     "2:13: value: found \"9223372036854775808\"; expected a whole number"},
    {HEADER "\n"
            "0,1,write,7,5,x,0,100,200,ok\n",
     "2:15: expected: found \"x\"; expected a whole number"},
    {HEADER "\n"
            "0,1,write,7,5,0,,100,200,ok\n",
     "2:17: result: found \"\"; expected a whole number"},
    {HEADER "\n"
            "0,1,write,7,5,0,0,1.19493E+11,200,ok\n",
     "2:19: invoked_ns: found \"1.19493E+11\"; expected a whole number with all its digits, not a rounded one"},
    {HEADER "\n"
            "0,1,write,7,5,0,0,0000000000000000000000000000100,200,ok\n",
     "line 2: process 1 write key 7 5 [1-2]\n"},
    {HEADER "\n"
            "0,1,write,7,5,0,0,100,2x,ok\n",
     "2:23: completed_ns: found \"2x\"; expected a whole number"},
    {HEADER "\n"
            "0,1,write,7,5,0,0,100,99,ok\n",
     "2:23: completed_ns: found \"99\"; expected a time after the invocation, because the outcome is ok or fail"},
    {HEADER "\n"
            "0,1,write,7,5,0,0,100,99,info\n",
     "line 2: process 1 write key 7 5, outcome unknown [1-?]\n"},
    {HEADER "\n"
            "0,1,write,7,5,0,0,100,,fail\n",
     "2:23: completed_ns: found \"\"; expected a time after the invocation, because the outcome is ok or fail"},
    {HEADER "\n"
            "0,1,write,7,5,0,0,100,100,ok\n",
     "line 2: process 1 write key 7 5 [1-2]\n"},
    /* logs */
    {"INFO  jepsen.util - 3\t:invoke\t:cas\t[1 2]\n"
     "3  :fail :cas [1 2] :hint 4\n"
     "nothing here\n"
     ":nemesis :info :start nil\n"
     " 4 :invoke :read nil\r\n"
     "4 :ok :read \"a \\\" [b\" :x y",
     "line 1: process 3 cas [1 2], failed [1-2]\n"
     "line 5: process 4 read \"a \" [b\" [3-4]\n"
     "1 skipped\n"},
    {"1 :invoke :write #jepsen.independent/tuple [5 #{1 2}] :x\n"
     "1 :ok :write #jepsen.independent/tuple (5 {1 2}) ]",
     "line 1: process 1 write [5 {1 2}] [1-2] keyed\n"},
    {"1 :ok :read #jepsen.independent/tuples [5 6]\n2 :ok :read #x/tuple [5 6]\n"
     "3 :ok :read [#jepsen.independent/tuple [5 6]]",
     "line 1: process 1 read [5 6] [?-1]\n"
     "line 2: process 2 read [5 6] [?-2]\n"
     "line 3: process 3 read [[5 6]] [?-3]\n"},
    {"1 :ok :read", "line 1: process 1 read [?-1]\n"},
    {"1 :ok read 3", "1:1: " NO_OPERATION},
    {"x :ok :read 3", "1:1: " NO_OPERATION},
    {"1 :done :read 3\n"
     "2 :ok :read 3",
     "line 2: process 2 read 3 [?-1]\n"},
    {"1 :ok :read [1 2\n"
     "2 :ok :read 3",
     "1:13: this bracket is never closed; expected ']'"},
    {"\n"
     " \n"
     "1 :invoke :read\n"
     "1 :ok :read 5\n",
     "line 3: process 1 read 5 [1-2]\n"},
    {"1 :ok :read #a #b 3 :x", "line 1: process 1 read 3 [?-1]\n"},
    {"1 :ok :read \"a b\" :x", "line 1: process 1 read \"a b\" [?-1]\n"},
    {"12 :info :write 4 :timed-out\n", "line 1: process 12 write 4, outcome unknown [?-?]\n"},
    {"ab\n"
     "{1 :ok :read 3",
     "2:1: this bracket is never closed; expected '}'"},
    {"[1 :ok :read 3", "1:1: this bracket is never closed; expected ']'"},
    /* dumps */
    {"w(1,5,0,0)\n"
     "R( 1 , -5 ,0,1 ) \r\n"
     "\n"
     "  W(2,6,0,0)\n"
     "r(2,7,1,0)",
     "line 1: process 0 txn [[:w 1 5] [:w 2 6]] [1-2]\n"
     "line 2: process 0 txn [[:r 1 -5]] [3-4]\n"
     "line 5: process 1 txn [[:r 2 7]] [5-6]\n"},
    {" \n"
     "\tr(1,2,3,4)\n",
     "line 2: process 3 txn [[:r 1 2]] [1-2]\n"},
    {"r(1,2,3)", "1:8: " NO_DUMP},
    {"r(1,2,3,4) x", "1:12: " NO_DUMP},
    {"r(1,2,3,4)\n"
     "x(1,2,3,4)",
     "2:1: " NO_DUMP},
    {"r(1,2,3,4)\n"
     "r",
     "2:1: " NO_DUMP},
    {"r(1,2,3,4)\n"
     "r 1",
     "2:1: " NO_DUMP},
    {"r(a,2,3,4)", "1:3: " NO_DUMP},
    {"r(1,2,3,", "1:9: " NO_DUMP},
    {"r(1", "1:4: " NO_DUMP},
    {"w(-,2,3,4)", "1:4: " NO_DUMP},
    {"r(1,2,3,4))", "1:11: " NO_DUMP},
    {"w(1000000000000000000,1,1,1)", "line 1: process 1 txn [[:w 1000000000000000000 1]] [1-2]\n"},
    {"w(10000000000000000000,1,1,1)", "1:22: " NO_DUMP},
    {"[[{\"events\": [{\"Write\": {\"variable\": 1, \"version\": 5}}, {\"Read\": {\"variable\": 2, \"version\": "
     "null}}], \"committed\": true}, {\"events\": [], \"committed\": false}], [{\"events\": [{\"Read\": {\"variable\": "
     "1}}]}]]",
     "line 1: process 0 txn [[:w 1 5] [:r 2 nil]] [1-2]\n"
     "line 1: process 0 txn [], failed [3-4]\n"
     "line 1: process 1 txn [[:r 1 nil]] [5-6]\n"},
    {"{\"id\": 3, \"data\": [[{\"events\": [{\"Write\": {\"variable\": 1, \"version\": 5}}, {\"Read\": {\"variable\": "
     "2, \"version\": null}}], \"committed\": true}, {\"events\": [], \"committed\": false}], [{\"events\": "
     "[{\"Read\": {\"variable\": 1}}]}]]}",
     "line 1: process 0 txn [[:w 1 5] [:r 2 nil]] [1-2]\n"
     "line 1: process 0 txn [], failed [3-4]\n"
     "line 1: process 1 txn [[:r 1 nil]] [5-6]\n"},
    {"[[{\"events\": [{\"Wrote\": {\"variable\": 1, \"version\": 5}}, {\"Read\": {\"variable\": 2, \"version\": "
     "null}}], \"committed\": true}, {\"events\": [], \"committed\": false}], [{\"events\": [{\"Read\": {\"variable\": "
     "1}}]}]]",
     "1:15: expected an event such as {\"Write\": {\"variable\": 1, \"version\": 5}}, or a \"Read\""},
    {"[[{\"events\": [{\"Write\": {\"variable\": 1, \"version\": 5}}, {\"Read\": {\"key\": 2, \"version\": null}}], "
     "\"committed\": true}, {\"events\": [], \"committed\": false}], [{\"events\": [{\"Read\": {\"variable\": 1}}]}]]",
     "1:57: expected an event such as {\"Write\": {\"variable\": 1, \"version\": 5}}, or a \"Read\""},
    {"[[{\"events\": [{\"Write\": {\"variable\": 1, \"version\": 5}}, 4], \"committed\": true}, {\"events\": [], "
     "\"committed\": false}], [{\"events\": [{\"Read\": {\"variable\": 1}}]}]]",
     "1:57: expected an event such as {\"Write\": {\"variable\": 1, \"version\": 5}}, or a \"Read\""},
    {"[[{\"events\": [{\"Write\": {\"variable\": 1, \"version\": 5}}, {\"Read\": {\"variable\": 2, \"version\": "
     "null}}], \"committed\": true}, {\"events\": 3, \"committed\": false}], [{\"events\": [{\"Read\": {\"variable\": "
     "1}}]}]]",
     "1:122: expected a transaction, an object with a list of \"events\""},
    {"[[{\"events\": [{\"Write\": {\"variable\": 1, \"version\": 5}}, {\"Read\": {\"variable\": 2, \"version\": "
     "null}}], \"committed\": true}, {\"events\": [], \"committed\": false}], 7]",
     "1:159: expected a session, a list of transactions"},
    {"[[{\"events\": [{\"Write\": {\"variable\": 1, \"version\": 5}}, {\"Read\": {\"variable\": 2, \"version\": "
     "null}}], \"committed\": true}, {\"events\": [], \"committed\": false}], [7]]",
     "1:160: expected a transaction, an object with a list of \"events\""},
    {"[[], [{\"events\": [{\"Read\": {\"variable\": 1, \"version\": 2}}]}]]",
     "line 1: process 1 txn [[:r 1 2]] [1-2]\n"},
    {"[[], []]", "1:2: " NO_OPERATION},
    {"[[{\"event\": 3}]]", "1:2: " NO_OPERATION},
};

static void add_position(struct text *out, uint32_t position) {
    if (position == POSITION_BEFORE || position == POSITION_NEVER) {
        text_add(out, "?");
    } else {
        text_add(out, "%" PRIu32, position);
    }
}

static void read_as_text(const char *bytes, size_t length, struct text *out) {
    struct recorded recorded;
    struct read_error error = {0};
    bool is_read = recorded_read(&recorded, bytes, length, &error);
    for (uint32_t i = 0; i < recorded.count && is_read; i++) {
        const struct recorded_operation *operation = &recorded.operations[i];
        char line[RECORDED_LINE_BYTES];
        text_add(out, "%s [", recorded_describe(&recorded, i, line));
        add_position(out, operation->invoked);
        text_add(out, "-");
        add_position(out, operation->completed);
        bool is_keyed = operation->result != NULL && operation->result->is_tuple;
        text_add(out, "]%s\n", is_keyed ? " keyed" : "");
    }
    if (!is_read) {
        text_add(out, "%" PRIu32 ":%" PRIu32 ": %s", error.line, error.column, error.text);
    } else if (recorded.skipped > 0) {
        text_add(out, "%" PRIu32 " skipped\n", recorded.skipped);
    }
    recorded_free(&recorded);
}

START_TEST(files_are_read_to_the_letter) {
    for (size_t i = 0; i < sizeof files / sizeof files[0]; i++) {
        struct text read = {0};
        size_t length = strlen(files[i].file);
        char *copy = malloc(length > 0 ? length : 1); /* the copy has no NUL, to detect reads past the end */
        ck_assert_ptr_nonnull(copy);
        memcpy(copy, files[i].file, length);
        read_as_text(copy, length, &read);
        free(copy);
        const char *found = read.bytes != NULL ? read.bytes : "";
        ck_assert_msg(strcmp(found, files[i].read) == 0, "%s\nis read as\n%s\nnot\n%s", files[i].file, found,
                      files[i].read);
        text_free(&read);
    }
}
END_TEST

/* A double represents every integer up to 2^53. */
START_TEST(json_has_one_kind_of_number) {
    static const struct {
        const char *pair;
        bool are_equal;
    } pairs[] = {{"[1, 1.0]", true},
                 {"[1000, 1e3]", true},
                 {"[-5, -5.0]", true},
                 {"[1, 1.5]", false},
                 {"[9007199254740992, 9007199254740992.0]", true},
                 {"[9007199254740994, 9007199254740994.0]", false},
                 {"[-9007199254740992, -9007199254740992.0]", true},
                 {"[-9007199254740994, -9007199254740994.0]", false}};
    for (size_t i = 0; i < sizeof pairs / sizeof pairs[0]; i++) {
        struct document document;
        struct read_error error;
        ck_assert(document_read(&document, pairs[i].pair, strlen(pairs[i].pair), SYNTAX_JSON, &error));
        const struct datum *list = &document.data[document.first];
        bool are_equal = datum_at(&document, list, 0)->value == datum_at(&document, list, 1)->value;
        ck_assert_msg(are_equal == pairs[i].are_equal, "%s", pairs[i].pair);
        document_free(&document);
    }
}
END_TEST

static Suite *make_suite(void) {
    Suite *suite = suite_create("formats");
    TCase *tcase = tcase_create("formats");
    tcase_add_test(tcase, files_are_read_to_the_letter);
    tcase_add_test(tcase, json_has_one_kind_of_number);
    suite_add_tcase(suite, tcase);
    return suite;
}
