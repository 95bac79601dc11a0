package node

import (
	"context"
	"crypto/ed25519"
	"encoding/hex"
	"encoding/json"
	"maps"
	"slices"

	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/custody"
	"serasi/node/exchange"
	"serasi/node/national"
	"serasi/node/web/country"
)

// openNational builds the sums of the whole country.
func (n *Node) openNational() (err error) {
	f := n.folder
	n.national, err = national.New(national.Config{
		Base:       f.Base(),
		Federation: f.ID.Federation.String(),
		Key:        f.ID.PrivateKey(),
		Members:    n.member,
		Reports:    n.reports,
		KeyHistory: func(ctx context.Context) (json.RawMessage, error) { return custody.KeyHistory(ctx, n.member.Ledger()) },
		Directory:  n.directory.Roll,
		Spread:     exchange.WriteSheets,
		ReadSheets: exchange.ReadSheets,
		Poll:       5 * f.Config.Tuning.GossipInterval,
	})
	if err != nil {
		return inRoom("national", err)
	}
	f.DB.Watch(n.national.Wrote)
	n.doors.add(api.NationalCalls(n.national), country.Pages(n.national))
	return nil
}

// VerifiedMonth is what a file of signed months holds.
type VerifiedMonth = national.Verified

// MaxMonthFile bounds such a file, in bytes.
const MaxMonthFile = national.MaxProof

// VerifyMonth checks the signatures in such a file, and that each is by a key which the file's history gives
// its signer. Anybody can found a federation, so the caller must ask the keys whose they are. It needs no
// node. The error is Invalid.
func VerifyMonth(content []byte) (VerifiedMonth, custody.ProvenKeys, error) {
	v, err := national.Verify(content)
	if err != nil {
		return v, custody.ProvenKeys{}, err
	}
	proven, err := custody.ReplayKeys(v.KeyHistory)
	if err != nil {
		return VerifiedMonth{}, proven, err
	}
	for _, code := range slices.Sorted(maps.Keys(v.Keys)) {
		unknown := func(key string) bool {
			return !slices.ContainsFunc(proven.Of[code], func(k ed25519.PublicKey) bool { return hex.EncodeToString(k) == key })
		}
		if v.Federation != proven.Federation || slices.ContainsFunc(v.Keys[code], unknown) {
			return VerifiedMonth{}, custody.ProvenKeys{}, casework.Invalid.Because("a report of %s is signed with a key that this balai never had", code)
		}
	}
	return v, proven, nil
}
