package rpc

import (
	"context"
	"encoding/binary"
	"errors"
	"time"

	"serasi/federation/link"
)

// A balai that is restored from its backup peers gets new keys, so its old machine fails every handshake
// of members. The protocol link.Former is the one thing that it can still do: it sends the number of its
// last event (8 bytes), and gets one frame with the signed acts that replaced it.

const (
	formerRequestWithin = 10 * time.Second
	formerAnswerWithin  = time.Minute
)

// FormerHistory returns the acts on members after an event, as far as the holder of a TLS certificate
// may know them. It returns an error if that certificate was never a member's.
type FormerHistory func(certificate []byte, from uint64) ([]byte, error)

func (s *Server) serveFormerKeys(ctx context.Context) {
	listener := s.cfg.Endpoint.Listener(link.Former)
	defer context.AfterFunc(ctx, func() { _ = listener.Close() })()
	for {
		conn, err := listener.Accept()
		if err != nil {
			return
		}
		s.wg.Go(func() {
			defer context.AfterFunc(ctx, func() { _ = conn.Close() })()
			if err := errors.Join(s.answerFormerKey(conn.(*link.Conn)), conn.Close()); err != nil {
				s.cfg.Log.Debug("a former key got no answer", "err", err)
			}
		})
	}
}

func (s *Server) answerFormerKey(conn *link.Conn) error {
	if s.cfg.FormerKeys == nil {
		return nil
	}
	_ = conn.SetReadDeadline(time.Now().Add(formerRequestWithin)) // fails only with the read
	_ = conn.SetWriteDeadline(time.Now().Add(formerAnswerWithin))
	var from uint64
	if err := binary.Read(conn, binary.BigEndian, &from); err != nil {
		return err
	}
	history, err := s.cfg.FormerKeys(conn.PeerCertificate(), from)
	if err != nil {
		return err
	}
	return writeFrame(conn, history)
}

// FetchAsFormer asks a member that refuses this node's key for the acts on members after an event.
// What comes is as good as the signatures in it.
func (c *Client) FetchAsFormer(ctx context.Context, node string, from uint64) ([]byte, error) {
	conn, err := c.endpoint.Dial(ctx, node, link.Former)
	if err != nil {
		return nil, err
	}
	hangUp := func() { _ = conn.Close() }
	defer hangUp()
	defer context.AfterFunc(ctx, hangUp)()
	if err := binary.Write(conn, binary.BigEndian, from); err != nil {
		return nil, err
	}
	return readFrame(conn, MaxMessage)
}
