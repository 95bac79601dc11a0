package federation

import (
	"encoding/binary"
	"fmt"
	"io"
	"strconv"
	"strings"

	"serasi/federation/link"
)

// nodeName is how memberlist calls a node: code and incarnation, so that a node
// that was restored is a new one.
func nodeName(id string, incarnation uint32) string {
	return id + "-" + strconv.FormatUint(uint64(incarnation), 10)
}

// splitName takes a node's name apart, strictly: a node has one name.
func splitName(name string) (id string, incarnation uint32, err error) {
	cut := strings.LastIndexByte(name, '-')
	if cut < 0 {
		return "", 0, fmt.Errorf("node name %.80q has no incarnation", name)
	}
	n, err := strconv.ParseUint(name[cut+1:], 10, 32)
	id = name[:cut]
	if err != nil || link.CheckID(id) != nil || nodeName(id, uint32(n)) != name {
		return "", 0, fmt.Errorf("node name %.80q is malformed", name)
	}
	return id, uint32(n), nil
}

// The first byte of a gossip connection says what it carries.
const (
	kindPackets    byte = 'p' // frames from the dialler, until one side closes
	kindStream     byte = 's' // one exchange of memberlist
	kindDirectory  byte = 'd' // one question for entries of the directory
	kindReach      byte = 'r' // one question whether an address leads to the dialler
	kindStatements byte = 't' // one comparison of all statements; earlier releases hang up
)

// The first byte of a frame says what is in it.
const (
	framePacket byte = 'm' // a packet of memberlist
	frameBeat   byte = 'b' // the sender's meta, fresh
	frameOnward byte = 'o' // for a go-between: members, and a frame for them
	framePassed byte = 'v' // from a go-between: that frame
	frameNews   byte = 'n' // only within those two: a message beside memberlist's own
)

// A frame is one message on a connection of packets.
type frame struct {
	kind byte
	body []byte
}

// The first byte of a message beside memberlist's own says what it is.
const (
	newsMissing   byte = missingVersion
	newsStatement byte = 's'
	newsNotice    byte = 'n' // a member has a statement
	newsDoubt     byte = '?' // somebody could not dial the receiver
)

const maxFrame = 64 << 10 // bytes; memberlist sends about 1,400

func writeFrame(w io.Writer, kind byte, b []byte) error {
	_, err := w.Write(append(binary.BigEndian.AppendUint32([]byte{kind}, uint32(len(b))), b...))
	return err
}

func readFrame(r io.Reader, limit int) (kind byte, b []byte, err error) {
	var head [5]byte
	if _, err := io.ReadFull(r, head[:]); err != nil {
		return 0, nil, err
	}
	n := binary.BigEndian.Uint32(head[1:])
	if uint64(n) > uint64(limit) {
		return 0, nil, fmt.Errorf("a gossip frame of %d bytes is too long", n)
	}
	b = make([]byte, n)
	_, err = io.ReadFull(r, b)
	return head[0], b, err
}
