ARG BASE=nginx:1.22
FROM ${BASE:-nginx} AS base
ENV PLACE="/etc/nginx" \
    OTHER=1
WORKDIR $PLACE
COPY nginx.conf .

FROM base
HEALTHCHECK --interval=1s CMD curl -sf localhost/greeting
CMD ["nginx", "-g", "daemon off;"]
