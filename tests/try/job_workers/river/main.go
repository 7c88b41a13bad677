// Usage: river-shop migrate | add PAYMENT | work
package main

import (
	"context"
	"os"

	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/riverqueue/river"
	"github.com/riverqueue/river/riverdriver/riverpgxv5"
	"github.com/riverqueue/river/rivermigrate"

	"workers/shop"
)

type args struct{ Payment string }

func (args) Kind() string { return "credit" }

type worker struct {
	river.WorkerDefaults[args]
	db *pgxpool.Pool
}

func (w *worker) Work(ctx context.Context, job *river.Job[args]) error {
	return shop.Attempt(ctx, w.db, job.Args.Payment, job.Attempt > 1)
}

func main() {
	ctx, db := shop.Start()
	driver := riverpgxv5.New(db)
	switch os.Args[1] {
	case "migrate":
		shop.Must(shop.Must(rivermigrate.New(driver, nil)).Migrate(ctx, rivermigrate.DirectionUp, nil))
	case "add":
		shop.Must(shop.Must(river.NewClient(driver, &river.Config{MaxAttempts: shop.Retries(24) + 1})).Insert(ctx, args{os.Args[2]}, nil))
	default:
		workers := river.NewWorkers()
		river.AddWorker(workers, &worker{db: db})
		queues := map[string]river.QueueConfig{river.QueueDefault: {MaxWorkers: 10}}
		client := shop.Must(river.NewClient(driver, &river.Config{Queues: queues, Workers: workers}))
		shop.Check(client.Start(context.Background()))
		<-ctx.Done()
		shop.Check(client.Stop(context.Background()))
	}
}
