package idempotency

import (
	"reflect"
	"sync"

	"serasi/node/domain"
)

// A hold is a number whose write runs in this process. It is the writehook.Companion of that write's transactions.
type hold struct {
	book      *Book
	id, route string
	answer    Answerer // may be nil

	mu     sync.Mutex // guards all below
	result func() any // of the running transaction, if its use case has told it
	stored Outcome    // what is durable; without a state, nothing
	unsure bool       // a commit may have failed after it reached the disk
	ended  bool       // work that outlives the request must store nothing more
}

func (h *hold) Returns(result func() any) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.result = result
}

func (h *hold) Around(tx domain.Tx, write func() error) error {
	h.Returns(nil)
	if err := write(); err != nil {
		return err
	}
	h.mu.Lock()
	defer h.mu.Unlock()
	if h.ended {
		return nil
	}
	o := h.outcome()
	if o.State == Running && h.stored.State == Running {
		return nil
	}
	h.unsure = true
	tx.After(func() {
		h.mu.Lock()
		defer h.mu.Unlock()
		h.stored, h.unsure = o, false
	})
	return h.book.put(tx, h.id, o)
}

// outcome is what a repeated request may learn if the process ends after the running transaction.
func (h *hold) outcome() Outcome {
	if h.result != nil && h.answer != nil {
		if o, isKnown := h.answer(h.result()); isKnown {
			return o
		}
	}
	return Outcome{State: Running, Route: h.route}
}

// endWith ends the hold, and reports whether o is stored already.
func (h *hold) endWith(o Outcome) bool {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.ended = true
	isUnused := o.State == "" && h.stored.State == ""
	return !h.unsure && (isUnused || reflect.DeepEqual(o, h.stored))
}
