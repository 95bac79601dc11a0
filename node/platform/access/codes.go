package access

import (
	"context"
	"crypto/hmac"
	"crypto/sha1" //nolint:gosec // authenticator apps compute their codes with it
	"crypto/subtle"
	"encoding/base32"
	"encoding/binary"
	"fmt"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// recoveryCodes is how many codes for a lost telephone are given out.
const recoveryCodes = 10

const period = 30 // seconds a one-time code is for (RFC 6238, 5.2)

// StartSecondFactor makes a new secret for by's own account and returns the
// otpauth:// address that an authenticator app reads, and the secret itself. Nothing is asked for at
// sign-in until ConfirmSecondFactor. The error is Forbidden without step-up.
func (a *Accounts) StartSecondFactor(ctx context.Context, by domain.Actor) (out SecondFactor, err error) {
	if err := a.ask(ctx, by, provenNow, "set second factor"); err != nil {
		return out, err
	}
	err = a.guard.UpdateOwn(ctx, by, func(tx domain.Tx) error {
		row, err := getAccount(tx, by.User)
		if err != nil {
			return err
		}
		out = a.newFactor(row.Login)
		row.Pending = out.Secret
		return putAccount(tx, row)
	})
	return out, err
}

// ConfirmSecondFactor takes the first code of the secret made last; from then on
// sign-in asks for one. It returns recovery codes, each good for one sign-in;
// they are shown once and stored hashed. The error is Invalid with the field
// "first", or Forbidden without step-up.
func (a *Accounts) ConfirmSecondFactor(ctx context.Context, by domain.Actor, code string) (recovery []string, err error) {
	err = a.write(ctx, by, provenNow, "set second factor", func(tx *domain.GuardedTx) error {
		row, err := getAccount(tx, by.User)
		if err != nil {
			return err
		}
		step, ok := codeStep(row.Pending, code, a.clock())
		if row.Pending == "" || !ok {
			return domain.JoinFieldErrors(domain.FieldError{Field: "first", Words: "is not the present code of the app"})
		}
		row.Secret, row.Pending, row.Step, row.SecondFactor = row.Pending, "", step, true
		recovery = row.newRecovery()
		return putAccount(tx, row)
	})
	return stored.ZeroOnError(recovery, err)
}

// newRecovery replaces the recovery codes of an account, and returns the new ones.
func (row *account) newRecovery() (codes []string) {
	row.Recovery = nil
	for range recoveryCodes {
		c := newCode()
		codes = append(codes, c)
		row.Recovery = append(row.Recovery, hashOf(foldCode(c)))
	}
	return codes
}

// DropSecondFactor takes the second factor off an account whose owner lost it.
// Only admin IT may, with a second person, and for another's account only. It revokes
// the tokens of the account. The error is NotFound or Forbidden.
func (a *Accounts) DropSecondFactor(ctx context.Context, by domain.Actor, id domain.UserID) error {
	return a.manage(ctx, by, "drop second factor", func(tx domain.Tx) (domain.UserID, error) {
		if id == by.User {
			return id, domain.Forbidden.Because("another IT admin has to do this")
		}
		row, err := getAccount(tx, id)
		if err != nil {
			return id, err
		}
		repeated, err := a.takeRepetition(tx, by, func(s TwoPersonRequest) bool {
			return s.Act == SecondDrop && s.Change.Account == id && !row.SecondFactor // a new factor takes a new confirmation
		})
		if err != nil || repeated {
			return id, err
		}
		if _, err := a.useConfirmation(tx, by, askAbout(SecondDrop, row)); err != nil {
			return id, err
		}
		return id, dropFactor(tx, row)
	})
}

func dropFactor(tx domain.Tx, row account) error {
	row.Secret, row.Pending, row.Recovery, row.SecondFactor = "", "", nil, false
	if err := putAccount(tx, row); err != nil {
		return err
	}
	return revokeAll(tx, row.ID)
}

// takeCode uses up a code: a one-time code newer than the last one taken, or a
// recovery code. An account without a second factor takes anything. A one-time code
// that was right, and was taken before, is spent.
func (row *account) takeCode(code string, now time.Time) (good, spent bool) {
	if row.Secret == "" {
		return true, false
	}
	if step, ok := codeStep(row.Secret, code, now); ok {
		if step <= row.Step {
			return false, true
		}
		row.Step = step
		return true, false
	}
	i := slices.Index(row.Recovery, hashOf(foldCode(code)))
	if i >= 0 {
		row.Recovery = slices.Delete(row.Recovery, i, i+1)
	}
	return i >= 0, false
}

// codeStep returns the time step a one-time code is for: this one, or one beside
// it for clocks that are a little off.
func codeStep(secret, code string, now time.Time) (step int64, ok bool) {
	code = strings.ReplaceAll(strings.TrimSpace(code), " ", "")
	key, err := base32.StdEncoding.DecodeString(secret)
	if err != nil || len(key) == 0 {
		return 0, false
	}
	for s := now.Unix()/period - 1; s <= now.Unix()/period+1; s++ {
		if subtle.ConstantTimeCompare([]byte(oneTimeCode(key, s)), []byte(code)) == 1 {
			step, ok = s, true
		}
	}
	return step, ok
}

// oneTimeCode is the code of a time step (RFC 6238, with the truncation of RFC 4226, 5.3).
func oneTimeCode(key []byte, step int64) string {
	mac := hmac.New(sha1.New, key)
	mac.Write(binary.BigEndian.AppendUint64(nil, uint64(step)))
	sum := mac.Sum(nil)
	from := sum[len(sum)-1] & 0x0f
	return fmt.Sprintf("%06d", (binary.BigEndian.Uint32(sum[from:])&0x7fffffff)%1_000_000)
}

// newCode returns 80 random bits as a person can copy them: ABCD-EFGH-IJKL-MNOP.
func newCode() string {
	s := base32.StdEncoding.EncodeToString(random(10))
	return s[0:4] + "-" + s[4:8] + "-" + s[8:12] + "-" + s[12:16]
}

// foldCode makes a typed code comparable: case, dashes and blanks do not count.
func foldCode(code string) string {
	return strings.ToUpper(strings.NewReplacer("-", "", " ", "").Replace(code))
}
