package ledger

import (
	"bytes"
	"slices"
)

// Decoded holds the realm and the members of a state, which every command needs and few
// change. It cannot go stale: a record is used only for the very bytes it was decoded from.
type Decoded struct {
	realm   decodedRow[FederationState]
	members map[NodeID]*decodedRow[Member]
}

type decodedRow[T any] struct {
	from    []byte
	record  T
	sealKey KeyID // of a member: hashing its 1.2 KB for each offer would be slow
}

// Decode decodes the realm and the members of v, for [View.With].
func (v View) Decode() *Decoded {
	d := &Decoded{members: make(map[NodeID]*decodedRow[Member], v.decoded.count())}
	if state, ok := v.Realm(); ok {
		d.realm = decodedRow[FederationState]{from: bytes.Clone(v.r.Get(federationRow)), record: state}
	}
	v.r.Scan(row(rowMember), nil, func(k, b []byte) bool {
		if known := v.decoded.rowOf(NodeID(k[1:]), b); known != nil {
			d.members[known.record.Code] = known
		} else if m, err := decodeMember(b); err == nil {
			d.members[m.Code] = &decodedRow[Member]{from: bytes.Clone(b), record: m, sealKey: m.SealKey()}
		}
		return true
	})
	return d
}

// With returns a view that gives the same answers as v, sooner. The keys and certificates
// in them are shared and must not be changed.
func (v View) With(d *Decoded) View { return View{v.r, d, v.vetted} }

func (d *Decoded) realmFrom(b []byte) (FederationState, error) {
	if d == nil || d.realm.from == nil || !bytes.Equal(d.realm.from, b) {
		return decodeFederationState(b)
	}
	return d.realm.record, nil
}

// count is how many members d holds.
func (d *Decoded) count() int {
	if d == nil {
		return 0
	}
	return len(d.members)
}

// rowOf returns the member that was decoded from b, or nil.
func (d *Decoded) rowOf(code NodeID, b []byte) *decodedRow[Member] {
	if d == nil {
		return nil
	}
	if known := d.members[code]; known != nil && bytes.Equal(known.from, b) {
		return known
	}
	return nil
}

// sealKeyOf is m.SealKey().
func (d *Decoded) sealKeyOf(m Member) KeyID {
	if d != nil {
		if known := d.members[m.Code]; known != nil && bytes.Equal(known.record.Seal, m.Seal) {
			return known.sealKey
		}
	}
	return m.SealKey()
}

func (d *Decoded) memberFrom(code NodeID, b []byte) (Member, error) {
	known := d.rowOf(code, b)
	if known == nil {
		return decodeMember(b)
	}
	m := known.record
	m.Sign = slices.Clone(m.Sign) // the rules retire keys in place
	return m, nil
}
