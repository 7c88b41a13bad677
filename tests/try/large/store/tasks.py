from procrastinate.contrib.django import app

from .models import Shipment


@app.task(retry=True)
def ship(order):
    Shipment.objects.get_or_create(order=order)


@app.periodic(cron="*/10 * * * *")
@app.task
async def rescue(timestamp):
    for job in await app.job_manager.get_stalled_jobs():
        await app.job_manager.retry_job(job)
