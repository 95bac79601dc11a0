package access

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/alexedwards/scs/v2"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// session is the row of somebody who signed in with a browser. Times are the
// node's, in UTC.
type session struct {
	User   domain.UserID     `json:"user"`
	Era    uint64            `json:"era,omitempty"` // the account's when it began
	Began  time.Time         `json:"began"`
	Seen   time.Time         `json:"seen"` // to the minute
	StepUp time.Time         `json:"stepUp,omitzero"`
	Locked bool              `json:"locked,omitempty"`
	Kept   map[string]string `json:"kept,omitempty"`
}

var sessionsTable = stored.Table[session]{Name: table.Sessions}

// theSession is the one value that the library keeps for us in its own.
const theSession = "session"

// newCookieManager returns the library that makes cookies, hashes them for the store and
// finds what lies under one. When a session ends is decided by our own clock. It
// is not made with New, which also starts a goroutine for a store in memory, and
// nobody can stop that one safely.
func newCookieManager() *scs.SessionManager {
	return &scs.SessionManager{
		HashTokenInStore: true,
		Store:            sessionStore{},
		Codec:            plainCodec{},
		Lifetime:         sessionAtMost,
	}
}

// plainCodec writes a session as JSON.
type plainCodec struct{}

func (plainCodec) Encode(_ time.Time, values map[string]any) ([]byte, error) {
	s, ok := values[theSession].(session)
	if !ok {
		return nil, errors.New("session: nothing to keep")
	}
	return json.Marshal(s)
}

func (plainCodec) Decode(b []byte) (time.Time, map[string]any, error) {
	var s session
	if err := json.Unmarshal(b, &s); err != nil {
		return time.Time{}, nil, fmt.Errorf("session: %w", err)
	}
	return s.Began.Add(sessionAtMost), map[string]any{theSession: s}, nil
}

// sessionStore is the table Sessions as the library wants it. The transaction comes
// with the context, so that reading, changing and writing a session is one.
type sessionStore struct{}

type txKey struct{}

func withTx(ctx context.Context, tx domain.Tx) context.Context {
	return context.WithValue(ctx, txKey{}, tx)
}

var errNoTx = errors.New("session: no transaction")

func txOf(ctx context.Context) (domain.Tx, error) {
	tx, ok := ctx.Value(txKey{}).(domain.Tx)
	if !ok {
		return nil, errNoTx
	}
	return tx, nil
}

func (sessionStore) FindCtx(ctx context.Context, hash string) ([]byte, bool, error) {
	tx, err := txOf(ctx)
	if err != nil {
		return nil, false, err
	}
	var row json.RawMessage
	found, err := stored.JSON(table.Sessions).Get(tx, domain.NodeOwner, hash, &row)
	return row, found, err
}

func (sessionStore) CommitCtx(ctx context.Context, hash string, b []byte, _ time.Time) error {
	tx, err := txOf(ctx)
	if err != nil {
		return err
	}
	return stored.JSON(table.Sessions).Put(tx, domain.NodeOwner, hash, json.RawMessage(b))
}

func (sessionStore) DeleteCtx(ctx context.Context, hash string) error {
	tx, err := txOf(ctx)
	if err != nil {
		return err
	}
	return tx.Delete(table.Sessions, domain.NodeOwner, hash)
}

// Without a context there is no transaction; the library never asks like that.
func (sessionStore) Find(string) ([]byte, bool, error)      { return nil, false, errNoTx }
func (sessionStore) Commit(string, []byte, time.Time) error { return errNoTx }
func (sessionStore) Delete(string) error                    { return errNoTx }
