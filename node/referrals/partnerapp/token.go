package partnerapp

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
)

// tokenPrefix lets a scanner of secrets, and whoever has two tokens, tell what this one is.
const tokenPrefix = "serasi_mitra_"

func newSecret() string { return tokenPrefix + strings.ToLower(rand.Text()+rand.Text()) }

func hashOf(secret string) string {
	sum := sha256.Sum256([]byte(secret))
	return hex.EncodeToString(sum[:])
}

// hashThrough stands in for the hash of a token, so that a central counter is reviewed and revoked like one.
// No token hashes to it, because each begins with tokenPrefix.
func hashThrough(counter string) string { return hashOf("through " + counter) }

// A Caller is a program that was let in.
type Caller struct {
	partnerintake.Agent
	AppTerms
	Expires time.Time // of its token

	token tokenRow // zero if it came with an access token
}

// Has reports whether the head allows the program something.
func (c Caller) Has(scope Scope) bool {
	return slices.Contains(c.Scopes, scope) || scope == AnyScope && c.ID() != ""
}

var (
	errBadToken  = domain.Unknown.Because("this token is wrong, has ended or was switched off; ask the kepala balai for a new one")
	errSuspended = domain.Unavailable.Because("the balai is checking its system after a fault; try again tomorrow, or call the balai")
)

// Admit returns whose a token is. The error is Unknown, in the same words for a token that never was, has
// ended, or whose partner has; or Unavailable while access waits for the review after a restore.
func (s *Service) Admit(token string) (Caller, error) {
	if strings.HasPrefix(token, accessPrefix) {
		return stored.In(s.cfg.ViewImpersonal, func(tx domain.Tx) (Caller, error) { return s.admitAccessToken(tx, token) })
	}
	if !strings.HasPrefix(token, tokenPrefix) {
		return Caller{}, errBadToken
	}
	return s.admitHash(hashOf(token))
}

// AdmitThrough is Admit for the central counter that another balai knows by a code. That balai vouches for it.
func (s *Service) AdmitThrough(balai, code domain.BalaiCode) (Caller, error) {
	c, err := s.admitHash(hashThrough(string(balai + "/" + code)))
	if errors.Is(err, domain.Unknown) {
		err = domain.Forbidden.Because("that balai has not opened its API to you; ask its kepala balai to admit the central counter %s/%s", balai, code)
	}
	return c, err
}

func (s *Service) admitHash(hash string) (Caller, error) {
	return stored.In(s.cfg.ViewImpersonal, func(tx domain.Tx) (Caller, error) { return s.admit(tx, hash) })
}

func (s *Service) admit(tx domain.Tx, hash string) (Caller, error) {
	ref, err := access.OpenCode(tx, s.tokenHooks(), hash)
	switch {
	case errors.Is(err, domain.NotFound):
		return Caller{}, errBadToken
	case errors.Is(err, domain.Invalid):
		return Caller{}, errSuspended
	case err != nil:
		return Caller{}, err
	}
	row, t, err := s.tokenAt(tx, ref)
	if err != nil {
		return Caller{}, err
	}
	agent, err := s.cfg.Desk.Program(tx, row.Partner, t.id(), row.Purpose)
	if errors.Is(err, domain.Unknown) {
		err = errBadToken
	}
	if err != nil {
		return Caller{}, err
	}
	return Caller{Agent: agent, AppTerms: row.AppTerms, Expires: t.Expires, token: t}, nil
}

// ref is what table.AppTokens holds for a token that was not revoked.
func (row appRow) ref(t tokenRow) string { return string(row.Partner) + "/" + t.id() }

// tokenAt returns a token that has not ended. The error is NotFound.
func (s *Service) tokenAt(tx domain.Tx, ref string) (appRow, tokenRow, error) {
	code, _, _ := strings.Cut(ref, "/")
	if code == "" {
		return appRow{}, tokenRow{}, errNoApp
	}
	row, err := load(tx, domain.BalaiCode(code))
	t, found := domain.First(row.Tokens, func(t tokenRow) bool { return row.ref(t) == ref && s.now().Before(t.Expires) })
	if !found {
		return row, t, cmp.Or(err, errNoApp)
	}
	return row, t, nil
}

// opens returns the ref of the token with a hash, also while that waits for the review, or "" if it has ended.
func (s *Service) opens(tx domain.Tx, hash string) (string, error) {
	ref, err := access.OpenCode(tx, s.tokenHooks(), hash)
	if errors.Is(err, domain.NotFound) || errors.Is(err, domain.Invalid) {
		return ref, nil
	}
	return ref, err
}

// live returns the tokens that have not ended. The review after a restore and a repeated no end one without
// touching the row of its program.
func (s *Service) live(tx domain.Tx, row appRow) (list []tokenRow, err error) {
	for _, t := range row.Tokens {
		ref, err := s.opens(tx, t.Hash)
		if err != nil {
			return nil, err
		}
		if ref == row.ref(t) {
			list = append(list, t)
		}
	}
	return list, nil
}

// revoke ends tokens. Their hashes stay, as the revocation that outlives a restore.
func (s *Service) revoke(tx domain.Tx, row *appRow, ends func(tokenRow) bool) error {
	for _, t := range row.Tokens {
		if !ends(t) {
			continue
		}
		ref, err := s.opens(tx, t.Hash)
		if err != nil {
			return err
		}
		if ref != "" && ref != row.ref(t) { // the counter belongs to another partner by now
			continue
		}
		if err := access.AppTokensTable.Put(tx, domain.NodeOwner, t.Hash, ""); err != nil {
			return err
		}
	}
	row.Tokens = slices.DeleteFunc(row.Tokens, ends)
	return nil
}

// Callers returns the programs that have a scope and would be let in now.
func (s *Service) Callers(scope Scope) (list []Caller, err error) {
	err = s.cfg.ViewImpersonal(func(tx domain.Tx) error {
		rows, err := allRows(tx)
		for _, row := range rows {
			for _, t := range slices.Backward(row.Tokens) {
				c, refused := s.admit(tx, t.Hash)
				if refused == nil && c.Partner.Code == row.Partner && c.Has(scope) {
					list = append(list, c)
					break
				}
				if kind, _ := domain.Explain(refused); refused != nil && kind == domain.Internal {
					return refused
				}
			}
		}
		return err
	})
	return list, err
}

// Opened says which scopes the head has given to some program that has a token, and which to everybody.
func (s *Service) Opened() (toSome, toAll []Scope, err error) {
	err = s.cfg.ViewImpersonal(func(tx domain.Tx) error {
		rows, err := allRows(tx)
		for _, row := range rows {
			tokens, err := s.live(tx, row)
			if err != nil {
				return err
			}
			if len(tokens) > 0 {
				toSome = append(toSome, row.Scopes...)
			}
		}
		open, failed := openData(tx)
		if open && access.NotSuspended(tx) == nil { // it may have been closed since the backup
			toAll = []Scope{Directory}
		}
		return cmp.Or(err, failed)
	})
	return toSome, toAll, err
}

func (s *Service) tokenHooks() feature.TableHooks {
	return feature.TableHooks{Table: table.AppTokens, Opens: func(tx domain.Tx, ref string) (string, time.Time, error) {
		row, t, err := s.tokenAt(tx, ref)
		if err != nil {
			return "", time.Time{}, err
		}
		p, err := partner.Load(tx, row.Partner)
		return strings.TrimSpace(p.Name+" "+t.Through) + ": " + domain.JoinCodes(row.Scopes), t.Made, err
	}}
}

// tableHooks list the tokens for the review after a restore, and revoke those that have ended.
func (s *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{s.tokenHooks(), {Table: table.Apps, Sweep: s.Sweep}}
}

// Sweep revokes the tokens whose time is over, so that neither a clock nor a restore brings them back.
func (s *Service) Sweep(ctx context.Context) error {
	over := func(t tokenRow) bool { return !s.now().Before(t.Expires) }
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		rows, err := allRows(tx)
		if err != nil {
			return err
		}
		for _, row := range rows {
			if slices.ContainsFunc(row.Tokens, over) {
				if err := s.revoke(tx, &row, over); err != nil {
					return err
				}
				if err := row.save(tx); err != nil {
					return err
				}
			}
		}
		return nil
	})
}

// Refuse records that a program asked for what the head has not allowed it, and returns Forbidden.
func (s *Service) Refuse(ctx context.Context, c Caller, scope Scope) error {
	refusal := domain.Forbidden.Because("this program does not have the scope %s; ask the kepala balai", scope)
	return s.cfg.Deny(ctx, c.Read(ofProgram), refusal)
}
