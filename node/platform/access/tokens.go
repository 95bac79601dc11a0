package access

import (
	"cmp"
	"context"
	"encoding/base64"
	"errors"
	"slices"
	"strings"

	"serasi/node/domain"
)

// How long a token is good if nothing is said, and at most.
const (
	tokenDays    = 90
	maxTokenDays = 365
	maxTokens    = 50 // of one account
)

func newTokenFieldErrors(n NewToken) []domain.FieldError {
	faults := textFieldErrors("label", n.Label, maxLabel)
	add := func(field, words string) { faults = append(faults, domain.FieldError{Field: field, Words: words}) }
	if strings.TrimSpace(n.Label) == "" {
		add("label", "is empty; say what the token is for")
	}
	if len(n.Scopes) == 0 {
		add("scopes", "needs at least one of read, write, handoff, node, stepup, metrics")
	}
	for i, s := range n.Scopes {
		if !s.Known() || slices.Contains(n.Scopes[:i], s) {
			add("scopes", "holds a scope that does not exist, or one twice")
		}
	}
	if slices.Contains(n.Scopes, ScopeMetrics) && len(n.Scopes) > 1 {
		add("scopes", "cannot hold metrics together with another scope")
	}
	if n.Days < 0 || n.Days > maxTokenDays {
		add("days", "is 1 to 365")
	}
	return faults
}

// badToken does not reveal which of its three reasons applies.
const badToken = "this token is not known, has expired or was revoked"

const prefix = "srs_"

// CreateToken makes a token for by's own account and returns it, the only time
// it can be seen. Nobody makes a token for somebody else, not even an admin IT,
// who could read cases by it; and no token makes another one.
//
// A user whose role must have a second factor sets it up first: a token would be a way around it.
//
// The scope stepup makes every use count as a fresh sign-in: it is for programs
// that act for a kepala balai. It and all others need by to have proved just
// now who they are. The error is Invalid with the faulty fields, or Forbidden.
func (a *Accounts) CreateToken(ctx context.Context, by domain.Actor, in NewToken) (bearer string, t Token, err error) {
	if err := domain.JoinFieldErrors(newTokenFieldErrors(in)...); err != nil {
		return "", Token{}, err
	}
	if slices.Contains(in.Scopes, ScopeMetrics) && !mayReadMetrics(by) {
		return "", Token{}, domain.Forbidden.Because("only an IT admin can make a token for the metrics")
	}
	now := a.clock().UTC()
	bearer = prefix + base64.RawURLEncoding.EncodeToString(random(32))
	hash := hashOf(bearer)
	t = Token{
		ID: hash[:idLen], User: by.User, Label: in.Label, Scopes: in.Scopes,
		Created: now, Expires: now.AddDate(0, 0, cmp.Or(in.Days, tokenDays)),
	}
	err = a.write(ctx, by, provenNow, "create token", func(r *domain.GuardedTx) error {
		row, err := getAccount(r, by.User)
		if err != nil {
			return err
		}
		if row.Disabled {
			return domain.Unknown.Because("this account is disabled")
		}
		if a.passwordExpired(row) {
			return ErrPasswordExpired
		}
		if err := a.needSecondFactor(r, row); err != nil {
			return err
		}
		if err := roomForToken(r, by.User, now); err != nil {
			return err
		}
		if err := noteNewToken(r, t); err != nil {
			return err
		}
		r.Line.Why = "token " + t.ID
		return TokensTable.Put(r, domain.NodeOwner, hash, t)
	})
	if err != nil {
		return "", Token{}, err
	}
	return bearer, t, nil
}

// Tokens returns the tokens of by, or, for an admin IT who names one, of another
// account.
func (a *Accounts) Tokens(by domain.Actor, of domain.UserID) ([]Token, error) {
	var list []Token
	err := a.view(by, a.ownerOrAdmin(of), func(tx domain.Tx) error {
		return eachRow(tx, TokensTable, "", func(_ string, t Token) {
			if t.User == of {
				list = append(list, t)
			}
		})
	})
	return list, err
}

// RevokeToken ends a token for good, from the next request on. Its owner and an
// admin IT may. To revoke it twice is to revoke it once. The error is NotFound or
// Forbidden.
func (a *Accounts) RevokeToken(ctx context.Context, by domain.Actor, id string) error {
	var t Token
	var hash string
	may := func(tx domain.Tx, by domain.Actor) (err error) {
		if t, hash, err = tokenByID(tx, id); errors.Is(err, domain.Unknown) {
			return domain.NotFound.Because("there is no such token")
		} else if err != nil {
			return err
		}
		return a.ownerOrAdmin(t.User)(tx, by)
	}
	return a.write(ctx, by, may, "revoke token", func(r *domain.GuardedTx) error {
		t.Revoked, r.Line.Why = true, "token "+t.ID
		return TokensTable.Put(r, domain.NodeOwner, hash, t)
	})
}
