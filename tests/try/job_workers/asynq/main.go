// Usage: asynq-shop add PAYMENT | work
package main

import (
	"context"
	"os"

	"github.com/hibiken/asynq"

	"workers/shop"
)

func main() {
	_, db := shop.Start()
	redis := shop.Must(asynq.ParseRedisURI(os.Getenv("REDIS_URL")))
	if os.Args[1] == "add" {
		shop.Must(asynq.NewClient(redis).Enqueue(asynq.NewTask("credit", []byte(os.Args[2]), asynq.MaxRetry(shop.Retries(25)))))
		return
	}
	credit := func(ctx context.Context, task *asynq.Task) error {
		retries, _ := asynq.GetRetryCount(ctx)
		return shop.Attempt(ctx, db, string(task.Payload()), retries > 0)
	}
	shop.Check(asynq.NewServer(redis, asynq.Config{}).Run(asynq.HandlerFunc(credit)))
}
