package partnerapp

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"errors"
	"fmt"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/referrals/partner"
)

// An access token stands for a program's token for an hour. It is signed and not stored, so that a program may
// ask for one before each call, and a cached one survives a restart. It ends with the token that it stands for.
const (
	accessPrefix = "serasi_akses1_" // then partner, token id, Unix time of its end and signature, with dots between
	accessLife   = time.Hour
)

var accessKeyRow = stored.Setting[string]{ID: "key of access tokens"}

func signAccessToken(key string, code domain.BalaiCode, t tokenRow, ends int64) string {
	claims := fmt.Sprintf("%s%s.%s.%d", accessPrefix, code, t.id(), ends)
	mac := hmac.New(sha256.New, []byte(key))
	mac.Write([]byte(claims + t.Hash))
	return fmt.Sprintf("%s.%x", claims, mac.Sum(nil))
}

func accessKey(tx domain.Tx) (string, error) {
	return accessKeyRow.Value(tx)
}

// AccessToken returns a short-lived token for a caller. The error is Unknown if the caller came with one itself.
func (s *Service) AccessToken(ctx context.Context, c Caller) (token string, life time.Duration, err error) {
	if c.token.Hash == "" {
		return "", 0, errBadToken
	}
	var key string
	err = s.cfg.Desk.NoteWrite(ctx, c.Agent, "access token", func(tx domain.Tx) (err error) {
		key, err = accessKey(tx)
		if err != nil || key != "" {
			return err
		}
		key = rand.Text() + rand.Text()
		return accessKeyRow.Put(tx, key)
	})
	if err != nil {
		return "", 0, err
	}
	life = min(accessLife, domain.Left(s.now(), c.Expires))
	return signAccessToken(key, c.Partner.Code, c.token, s.now().Add(life).Unix()), life, nil
}

func (s *Service) admitAccessToken(tx domain.Tx, token string) (Caller, error) {
	parts := strings.Split(strings.TrimPrefix(token, accessPrefix), ".")
	if len(parts) != 4 || !partner.IsPartner(domain.BalaiCode(parts[0])) {
		return Caller{}, errBadToken
	}
	ends, err := strconv.ParseInt(parts[2], 10, 64)
	if err != nil || ends <= s.now().Unix() {
		return Caller{}, errBadToken
	}
	row, t, err := s.tokenAt(tx, parts[0]+"/"+parts[1])
	if errors.Is(err, domain.NotFound) {
		return Caller{}, errBadToken
	}
	if err != nil {
		return Caller{}, err
	}
	key, err := accessKey(tx)
	if key == "" || !hmac.Equal([]byte(token), []byte(signAccessToken(key, row.Partner, t, ends))) {
		return Caller{}, cmp.Or(err, errBadToken)
	}
	c, err := s.admit(tx, t.Hash)
	c.token = tokenRow{}
	return c, err
}
