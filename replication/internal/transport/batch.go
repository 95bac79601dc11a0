package transport

import (
	"encoding/binary"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// Raft repeats the name of every field in every entry, and commands have much in common:
// together a fifth of what a member fetches after a day away. So on a slow connection a backlog
// travels compressed, as one entry of a type that raft does not have. The receiver expands
// it before the guard checks the call.
const batchEntry raft.LogType = 227 // the number is on the wire

// slowLoad is the load up to which compression saves more time than it takes.
const slowLoad = 128 << 10

// sendEntries sends as many entries of req as the connection bears, and leaves only these in req:
// raft goes on behind the last.
func (t *Transport) sendEntries(
	id raft.ServerID, to raft.ServerAddress, req *raft.AppendEntriesRequest, resp *raft.AppendEntriesResponse,
) error {
	load, waiting := t.loads.get(string(to)), len(req.Entries)
	req.Entries = portion(req.Entries, load)
	if n := len(req.Entries); n > 1 && n < waiting && load <= slowLoad {
		data, err := pack(encodeBatch(req.Entries))
		if err != nil {
			return err
		}
		batch := *req
		batch.Entries = []*raft.Log{{Type: batchEntry, Data: data}}
		return t.NetworkTransport.AppendEntries(id, to, &batch, resp)
	}
	return t.NetworkTransport.AppendEntries(id, to, req, resp)
}

// batchHead is what stands before the data of each entry: type, term and length.
const batchHead = 1 + 8 + 4

func encodeBatch(entries []*raft.Log) (b []byte) {
	for _, e := range entries {
		b = binary.BigEndian.AppendUint64(append(b, byte(e.Type)), e.Term)
		b = append(binary.BigEndian.AppendUint32(b, uint32(len(e.Data))), e.Data...)
	}
	return b
}

// expandBatch replaces a batch by its entries, and leaves any other call as it is.
func expandBatch(cmd any) error {
	req, ok := cmd.(*raft.AppendEntriesRequest)
	if !ok || len(req.Entries) != 1 || req.Entries[0].Type != batchEntry {
		return nil
	}
	b, err := unpack(req.Entries[0].Data)
	if err != nil {
		return err
	}
	var entries []*raft.Log
	for len(b) > 0 {
		if len(b) < batchHead || len(entries) == MaxAppendEntries {
			return ledger.ErrMalformed
		}
		size, rest := uint64(binary.BigEndian.Uint32(b[9:])), b[batchHead:]
		if size > uint64(len(rest)) {
			return ledger.ErrMalformed
		}
		entries = append(entries, &raft.Log{
			Index: req.PrevLogEntry + 1 + uint64(len(entries)),
			Term:  binary.BigEndian.Uint64(b[1:]),
			Type:  raft.LogType(b[0]),
			Data:  rest[:size:size],
		})
		b = rest[size:]
	}
	req.Entries = entries
	return nil
}

// MaxAppendEntries is how many entries raft sends at once.
const MaxAppendEntries = 256
