package store_test

import (
	"context"
	"crypto/rand"
	"fmt"
	"testing"

	"serasi/node/domain"
)

// A file is read through while people work: checkpoints free and take pages all
// the while, and that is no damage.
func TestChecksWhileOthersWrite(t *testing.T) {
	db, _ := fresh(t)
	ctx, stop := context.WithCancel(t.Context())
	ended := make(chan error, 1)
	scan := make([]byte, 20_000) // a checkpoint every third row, with a journal of 64 KiB
	go func() {
		for i := 0; ctx.Err() == nil; i++ {
			_, _ = rand.Read(scan)
			if err := db.Update(context.Background(), func(tx domain.Tx) error { return tx.Put("notes", fmt.Sprint(i%40), "n", scan) }); err != nil {
				ended <- err
				return
			}
		}
		ended <- nil
	}()
	for range 30 {
		if r, err := db.Check(t.Context()); err != nil || !r.Sound() {
			t.Errorf("check: %v, %v", err, r.Faults)
			break
		}
	}
	stop()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}
