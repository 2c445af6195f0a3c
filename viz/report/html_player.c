#include "viz/report/html_player.h"

#include "viz/report/html_page.h"

#include <string.h>

void page_add_harmless(struct text *out, const char *json) {
    for (const char *at = json; *at != '\0';) {
        size_t length = strcspn(at, "<");
        text_add_bytes(out, at, length);
        at += length;
        if (*at == '<') {
            text_add(out, "\\u003c");
            at++;
        }
    }
}

static const char section[] =
    "<section id=\"play\">\n<h2>Play it</h2>\n<p>The whole laboratory is in this page: play the run, break it by hand, "
    "or "
    "change something and see the effect.</p>\n<p id=\"runs\"></p>\n<iframe id=\"player\" title=\"The run, played "
    "back\" "
    "hidden></iframe>\n</section>\n<style>#player{width:100%;height:max(85vh,640px);border:1px solid var(--line);"
    "border-radius:6px}#player[hidden]{display:none}#runs button{font:inherit;margin:0 8px 8px 0;padding:5px 12px;"
    "border:1px solid var(--line);border-radius:6px;background:var(--area);color:inherit;cursor:pointer}"
    "@media print{#play{display:none}}</style>\n";

/* The laboratory opens from a blob URL, so the page needs no other file. */
static const char script[] =
    "'use strict';{"
    "const part=id=>JSON.parse(document.getElementById(id).textContent),player=document.getElementById('player');"
    "const names=part('playable'),runs=document.getElementById('runs');"
    "for(const name of names){const button=document.createElement('button');"
    "button.textContent=names.length>1?`Play ${name}`:'Play this run';"
    "button.onclick=()=>{const page=new Blob([part('laboratory')],{type:'text/html'});player.hidden=false;"
    "player.src=`${URL.createObjectURL(page)}#${encodeURIComponent(name)},,`;player.scrollIntoView()};"
    "runs.append(button)}}";

/* The page may run the code that it contains, but still makes no network requests. */
static const char policy[] =
    "default-src 'none'; style-src 'unsafe-inline'; script-src 'unsafe-inline' 'wasm-unsafe-eval' blob:; "
    "worker-src blob:; frame-src blob:; img-src data: blob:";

/* Copies the text from `*from` up to `mark`, and advances `*from` past the mark. */
static void copy_until(struct text *out, const char **from, const char *mark) {
    const char *found = strstr(*from, mark);
    size_t length = found != NULL ? (size_t)(found - *from) : strlen(*from);
    text_add_bytes(out, *from, length);
    *from += length + (found != NULL ? strlen(mark) : 0);
}

void page_add_player(struct text *report, const char *laboratory, const char *names) {
    struct text out = {0}, quoted = {0};
    const char *at = report->bytes;
    copy_until(&out, &at, PAGE_POLICY);
    text_add(&out, "%s", policy);
    copy_until(&out, &at, "</header>\n");
    text_add(&out, "</header>\n%s", section);
    copy_until(&out, &at, "</body>");
    text_add(&out, "<script type=\"application/json\" id=\"playable\">[");
    page_add_harmless(&out, names);
    text_add(&out, "]</script>\n<script type=\"application/json\" id=\"laboratory\">");
    text_add_json(&quoted, laboratory);
    page_add_harmless(&out, quoted.bytes);
    text_add(&out, "</script>\n<script>%s</script>\n</body>%s", script, at);
    text_free(report);
    text_free(&quoted);
    *report = out;
}
