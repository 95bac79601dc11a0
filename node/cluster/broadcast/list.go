package broadcast

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"math/rand/v2"
	"reflect"

	"serasi/node/cluster/multisig"
	"serasi/node/domain"
)

// listMaxWait is in looks. A node with a full disk would otherwise fetch the same list all day.
const listMaxWait = 30

// Checksum is the SHA-256 of b in hex, and the name by which it is fetched.
func Checksum(b []byte) string {
	sum := sha256.Sum256(b)
	return hex.EncodeToString(sum[:])
}

// A List is a collection of what officers have signed, which travels whole. Its notice is a JSON
// object that has the list's checksum in the field "list". Nothing is announced before the first entry.
type List struct {
	// Own returns this node's notice, and the council before which its list was judged. The notice is nil
	// if the list is empty and no member has announced anything.
	Own func(ctx context.Context, announced bool) (notice any, officers multisig.Council, err error)
	// Merge keeps what counts of a member's list. After an error the list is read again.
	Merge func(ctx context.Context, from domain.BalaiCode, list []byte) error
}

type listExchange struct {
	List
	exchange *Exchange
	notice   []byte
	officers multisig.Council
}

// NewList returns the exchange of a list. It sets MaxWait and all functions of c but Download.
func NewList(c Config, list List) *Exchange {
	l := &listExchange{List: list}
	c.MaxWait = listMaxWait
	c.Prepare = l.prepare
	c.Names = func(_ domain.BalaiCode, notice []byte) string { return checksumIn(notice) }
	c.Pull = l.pull
	c.Notice = func(context.Context, View) ([]byte, error) { return l.notice, nil }
	l.exchange = New(c)
	return l.exchange
}

func (l *listExchange) prepare(ctx context.Context, view View) (bool, error) {
	notice, officers, err := l.Own(ctx, len(view.Notices) > 0)
	if notice == nil || err != nil {
		return false, err
	}
	if !reflect.DeepEqual(officers, l.officers) { // what was dropped may count now
		l.officers = officers
		clear(l.exchange.wants)
	}
	l.notice, err = json.Marshal(notice)
	return true, err
}

func (l *listExchange) pull(ctx context.Context, want Want) (bool, error) {
	if want.Name == checksumIn(l.notice) {
		return true, nil
	}
	if len(want.From) == 0 {
		return false, nil
	}
	from := want.From[rand.IntN(len(want.From))]
	list, err := l.exchange.Fetch(ctx, from, want.Name, 0)
	if err != nil || Checksum(list) != want.Name {
		return false, nil // it is away, or has a newer list and will say so
	}
	return true, l.Merge(ctx, from, list)
}

func checksumIn(notice []byte) string {
	var n struct {
		List string `json:"list"`
	}
	if json.Unmarshal(notice, &n) != nil || len(n.List) != 2*sha256.Size {
		return ""
	}
	return n.List
}

// Notices decodes the members' notices of a List, and leaves out those that cannot be read.
func Notices[T any](view View) map[domain.BalaiCode]T {
	all := map[domain.BalaiCode]T{}
	for member, notice := range view.Notices {
		var decoded T
		if json.Unmarshal(notice, &decoded) == nil {
			all[member] = decoded
		}
	}
	return all
}
