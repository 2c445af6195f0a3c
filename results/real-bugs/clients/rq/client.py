"""The workload "set" on RQ: add submits a job, and read lists the jobs that are in the queue or in any registry."""

from adapter import Reply, serve
from redis import Redis
from rq import Queue

queue = Queue(connection=Redis("db-1", socket_timeout=2))


def add(element: int) -> Reply:
    queue.enqueue("operator.neg", element, job_id=str(element), result_ttl=-1)
    return {}


def read() -> Reply:
    registries = queue.started_job_registry, queue.finished_job_registry, queue.failed_job_registry
    return {"value": sorted({int(job) for jobs in (queue.job_ids, *(it.get_job_ids() for it in registries)) for job in jobs})}


serve(add, read)
