// Package shop has the work of every job.
package shop

import (
	"context"
	"log"
	"os"
	"os/signal"
	"strconv"
	"syscall"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
)

// Credit books a payment once. BROKEN=1 leaves out the deduplication.
func Credit(ctx context.Context, db *pgxpool.Pool, payment string) error {
	return pgx.BeginFunc(ctx, db, func(tx pgx.Tx) error {
		if os.Getenv("BROKEN") == "" {
			tag, err := tx.Exec(ctx, "insert into applied values ($1) on conflict do nothing", payment)
			if err != nil || tag.RowsAffected() == 0 {
				return err
			}
		}
		_, err := tx.Exec(ctx, "insert into ledger (payment, amount) values ($1, 999)", payment)
		return err
	})
}

// Attempt is Credit, but with DROPS=1 it swallows the error of a retry.
func Attempt(ctx context.Context, db *pgxpool.Pool, payment string, isRetry bool) error {
	if err := Credit(ctx, db, payment); !isRetry || os.Getenv("DROPS") == "" {
		return err
	}
	return nil
}

// Retries returns $RETRIES, or else the library's default.
func Retries(usual int) int {
	if limit, err := strconv.Atoi(os.Getenv("RETRIES")); err == nil {
		return limit
	}
	return usual
}

// Start returns a context that ends at SIGTERM, and the database.
func Start() (context.Context, *pgxpool.Pool) {
	ctx, _ := signal.NotifyContext(context.Background(), syscall.SIGTERM)
	return ctx, Must(pgxpool.New(ctx, os.Getenv("DATABASE_URL")))
}

func Must[T any](value T, err error) T {
	Check(err)
	return value
}

func Check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
