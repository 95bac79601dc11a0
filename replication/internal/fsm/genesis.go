package fsm

import (
	"fmt"

	"go.etcd.io/bbolt"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// Genesis returns the command that Create has stored, or nil. Any error wraps ErrDamaged.
func (sm *FSM) Genesis() (*ledger.Signed, ledger.Charter, error) {
	var raw []byte
	err := sm.view(func(tx *bbolt.Tx) error {
		raw = append(raw, tx.Bucket(metaBucket).Get(genesisKey)...)
		return nil
	})
	if err == nil && len(raw) == 0 {
		return nil, ledger.Charter{}, nil
	}
	charter, err := genesisIn(raw)
	if err != nil {
		return nil, charter, fmt.Errorf("%w: %w", disk.ErrDamaged, err)
	}
	return &ledger.Signed{Bytes: raw[64:], Sig: [64]byte(raw[:64])}, charter, nil
}

// genesisIn reads the charter from a founder's stored signature and command.
func genesisIn(raw []byte) (ledger.Charter, error) {
	if len(raw) < 64 {
		return ledger.Charter{}, ledger.ErrMalformed
	}
	return CharterOf(ledger.Signed{Bytes: raw[64:]})
}

// CharterOf returns the charter in a genesis command.
func CharterOf(genesis ledger.Signed) (ledger.Charter, error) {
	cmd, err := ledger.DecodeCommand(genesis.Bytes)
	if err != nil {
		return ledger.Charter{}, fmt.Errorf("genesis: %w", err)
	}
	body, ok := cmd.Body.(*ledger.GenesisBody)
	if !ok {
		return ledger.Charter{}, fmt.Errorf("genesis: is %v", cmd.Act)
	}
	return ledger.DecodeCharter(body.Core)
}

// isGenesis reports whether an entry claims to found this federation. Apply
// checks the founders' signatures.
func (sm *FSM) isGenesis(entry []byte) bool {
	n, err := ledger.DecodeEntry(entry)
	if err != nil {
		return false
	}
	c, err := ledger.DecodeCommand(n.Bytes)
	return err == nil && c.Act == ledger.Genesis && c.Federation == sm.conf.Federation
}
