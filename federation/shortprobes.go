package federation

import (
	"bytes"

	"github.com/hashicorp/go-msgpack/v2/codec"
)

// The first byte of a packet of memberlist. Its protocol fixes the numbers.
const (
	memberlistPing     byte = 0
	memberlistAck      byte = 2
	memberlistChecksum byte = 12 // four bytes of CRC follow, and then the packet
)

// ping and ack have the fields of memberlist's messages, in the same order.
type (
	ping struct {
		SeqNo      uint32
		Node       string
		SourceAddr []byte
		SourcePort uint16
		SourceNode string
	}
	ack struct {
		SeqNo   uint32
		Payload []byte
	}
)

// probeCodec reads maps and writes arrays. It refuses a field that a later memberlist may add.
var probeCodec = func() *codec.MsgpackHandle {
	var h codec.MsgpackHandle
	h.StructToArray = true
	h.ErrorIfNoField = true
	return &h
}()

// shortenProbe returns a copy of a packet. Probes are most of what an idle node sends, so they lose
// the names of their fields, and the checksum that TLS makes needless. The memberlist of every
// release reads them in that form too.
func shortenProbe(packet []byte) []byte {
	message := packet
	if len(message) > 5 && message[0] == memberlistChecksum {
		message = message[5:]
	}
	var fields any
	switch {
	case bytes.HasPrefix(message, []byte{memberlistPing}):
		fields = new(ping)
	case bytes.HasPrefix(message, []byte{memberlistAck}):
		fields = new(ack)
	default:
		return bytes.Clone(packet)
	}
	if err := codec.NewDecoderBytes(message[1:], probeCodec).Decode(fields); err != nil {
		return bytes.Clone(packet)
	}
	var short []byte
	if err := codec.NewEncoderBytes(&short, probeCodec).Encode(fields); err != nil {
		return bytes.Clone(packet)
	}
	return append([]byte{message[0]}, short...)
}
