package access

import (
	"context"
	"encoding/base64"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
)

// idLen is how much of a token's hash names it: 128 bits, too many to collide.
const idLen = 32

// Authenticate returns the actor of an API token, with the roles its account has
// now. It is for every request, so it computes one fast hash and no password
// hash: a token has 256 random bits. The error is Unknown, in the same words for
// a token that never was, has expired, was revoked, or whose account is
// disabled, and in others for one that is suspended; Forbidden if its role must have a second factor and the account has
// none.
//
// bearer is the token itself, without the word Bearer.
func (a *Accounts) Authenticate(ctx context.Context, bearer string) (domain.Actor, error) {
	refused := domain.Unknown.Because("%s", badToken)
	if !wellFormed(bearer) {
		return domain.Actor{}, refused
	}
	// The row is found by the hash of what was sent, so how long the look-up
	// takes says nothing about the tokens that are stored.
	hash, now := hashOf(bearer), a.clock()
	var t Token
	var by domain.Actor
	err := a.guard.ViewImpersonal(func(tx domain.Tx) error {
		found, err := TokensTable.Get(tx, domain.NodeOwner, hash, &t)
		if err != nil {
			return err
		}
		if !found || t.Revoked || !now.Before(t.Expires) || revocation.IsEnding(tx, table.Tokens, hash) {
			return refused
		}
		row, err := getAccount(tx, t.User)
		if err != nil || isClosed(tx, row) {
			return refused
		}
		if err := admitToken(tx, t); err != nil {
			return err
		}
		if err := a.needSecondFactor(tx, row); err != nil {
			return err
		}
		by, err = a.actorAt(tx, row, "api")
		return err
	})
	if err != nil {
		return domain.Actor{}, err
	}
	by.Token, by.StepUp = t.ID, slices.Contains(t.Scopes, ScopeStepUp)
	if slices.Contains(t.Scopes, ScopeMetrics) {
		by.Via = ViaMetrics
	}
	a.noteTokenUse(ctx, hash, t.Used, now)
	return by, nil
}

// noteTokenUse notes the minute a token was used, once a minute.
func (a *Accounts) noteTokenUse(ctx context.Context, hash string, used, now time.Time) {
	minute := now.UTC().Truncate(time.Minute)
	if !minute.After(used) {
		return
	}
	a.writeBestEffort(ctx, func(tx domain.Tx) error {
		var t Token
		found, err := TokensTable.Get(tx, domain.NodeOwner, hash, &t)
		if err != nil || !found || !minute.After(t.Used) {
			return err
		}
		t.Used = minute
		t.Scrapes = t.Scrapes || a.scrapers.has(t.ID)
		return TokensTable.Put(tx, domain.NodeOwner, hash, t)
	})
}

// wellFormed reports whether s could be a token at all.
func wellFormed(s string) bool {
	b64, ok := strings.CutPrefix(s, prefix)
	if !ok || len(b64) != base64.RawURLEncoding.EncodedLen(32) {
		return false
	}
	raw, err := base64.RawURLEncoding.Strict().DecodeString(b64)
	return err == nil && len(raw) == 32 // the decoder skips line breaks
}

// tokenByID finds a token by the first half of its hash. The error is Unknown if
// there is none.
func tokenByID(tx domain.Tx, id string) (t Token, hash string, err error) {
	if len(id) != idLen {
		return t, "", domain.Unknown.Because("%s", badToken)
	}
	err = eachRow(tx, TokensTable, id, func(row string, found Token) { hash, t = row, found })
	if err == nil && hash == "" {
		err = domain.Unknown.Because("%s", badToken)
	}
	return t, hash, err
}

// revokeAll ends all tokens of an account. The rows are read before any is
// written: a walk must not meet its own changes.
func revokeAll(tx domain.Tx, of domain.UserID) error {
	live := map[string]Token{}
	err := eachRow(tx, TokensTable, "", func(hash string, t Token) {
		if t.User == of && !t.Revoked {
			live[hash] = t
		}
	})
	if err != nil {
		return err
	}
	for hash, t := range live {
		t.Revoked = true
		if err := TokensTable.Put(tx, domain.NodeOwner, hash, t); err != nil {
			return fmt.Errorf("token: %w", err)
		}
	}
	return nil
}

// roomForToken bounds how many live tokens one account has.
func roomForToken(tx domain.Tx, of domain.UserID, now time.Time) error {
	n := 0
	err := eachRow(tx, TokensTable, "", func(_ string, t Token) {
		if t.User == of && !t.Revoked && now.Before(t.Expires) {
			n++
		}
	})
	if err == nil && n >= maxTokens {
		return domain.Conflict.Because("this account has %d tokens; revoke one first", maxTokens)
	}
	return err
}
