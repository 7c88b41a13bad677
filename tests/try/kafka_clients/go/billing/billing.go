// Package billing has the handlers that all consumers share.
package billing

import (
	"context"
	"encoding/json"
	"log"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

type Payment struct {
	ID     string `json:"id"`
	Amount int64  `json:"amount"`
}

const (
	mark   = "insert into inbox values ($1) on conflict do nothing"
	credit = "insert into ledger (payment_id, amount) values ($1, $2)"
)

// Once is the correct handler.
func Once(ctx context.Context, db *pgxpool.Pool, p Payment) error {
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		tag, err := tx.Exec(ctx, mark, p.ID)
		if err != nil || tag.RowsAffected() == 0 {
			return err
		}
		_, err = tx.Exec(ctx, credit, p.ID, p.Amount)
		return err
	})
}

// Insist repeats Once until it succeeds or the process is told to stop.
func Insist(ctx context.Context, db *pgxpool.Pool, body []byte) error {
	p, ok := Parse(body)
	for ok {
		err := Once(ctx, db, p)
		if err == nil || ctx.Err() != nil {
			return err
		}
		log.Print(err)
		time.Sleep(100 * time.Millisecond)
	}
	return nil
}

func Parse(body []byte) (p Payment, ok bool) {
	err := json.Unmarshal(body, &p)
	return p, err == nil && p.ID != ""
}

// Start returns a context that ends at SIGTERM, the pool and the first argument.
func Start() (context.Context, *pgxpool.Pool, string) {
	ctx, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM, os.Interrupt)
	return ctx, Must(pgxpool.New(ctx, os.Getenv("DATABASE_URL"))), os.Args[1]
}

func Must[T any](v T, err error) T {
	Check(err)
	return v
}

func Check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
