package node

import (
	"crypto/ed25519"
	"encoding/hex"
	"maps"
	"slices"

	"serasi/node/api"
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

// VerifyMonth checks the signatures in such a file, without a node. The error is Invalid.
func VerifyMonth(content []byte) (VerifiedMonth, error) { return national.Verify(content) }

// Strangers returns the signers of a month that used a key which r does not have for them.
func (r Roster) Strangers(v VerifiedMonth) (codes []string) {
	for _, code := range slices.Sorted(maps.Keys(v.Keys)) {
		unknown := func(key string) bool {
			return !slices.ContainsFunc(r[string(code)], func(k ed25519.PublicKey) bool { return hex.EncodeToString(k) == key })
		}
		if slices.ContainsFunc(v.Keys[code], unknown) {
			codes = append(codes, string(code))
		}
	}
	return codes
}
