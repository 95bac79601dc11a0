package peerbackup

import (
	"context"
	"errors"
	"io"
	"io/fs"
	"slices"
	"time"
)

// A call to a backup peer grows while the connection is quick, because each costs a round trip and a sync of the peer's folder.
// A batch may wait behind one call, so none should take much more than a second.
const (
	largestCall    = 768 << 10 // bytes; a message holds 1 MiB
	documentsACall = 64
	quickCall      = 500 * time.Millisecond
	slowCall       = 1500 * time.Millisecond
)

// callBytes is how much the next call may carry.
func (l *lane) callBytes() int64 { return max(chunkBytes, l.callSize) }

// adaptCallSize learns from a call that has carried so many bytes.
func (l *lane) adaptCallSize(bytes int, took time.Duration, failure error) {
	switch {
	case failure != nil, took > slowCall:
		l.callSize = 0
	case took < quickCall:
		l.callSize = min(max(l.callSize, 2*int64(bytes)), largestCall)
	}
	l.lastCall = time.Now()
}

// forgetCallSize starts small again after a pause, in which the office may have begun to use its connection.
func (l *lane) forgetCallSize() {
	if time.Since(l.lastCall) > l.service.every {
		l.callSize = 0
	}
}

// put sends chunks. If it yields, batches go meanwhile.
func (l *lane) put(ctx context.Context, r request, data []byte, yields bool) (a answer, err error) {
	began := time.Now()
	if yields {
		a, err = l.askBeside(ctx, r, data)
	} else {
		a, err = l.ask(ctx, r, data)
	}
	l.adaptCallSize(len(data), time.Since(began), err)
	return a, err
}

// sendFirstDocuments sends the first document, with as many more as fit into the same call, and then the newest batches.
// It returns how many are done. It adds none once the daily budget is spent; 0 is no limit.
func (l *lane) sendFirstDocuments(ctx context.Context, o *offer, documents []wanted, budget int64) (count int, err error) {
	l.forgetCallSize()
	room, unspent := l.callBytes(), int64(largestCall)
	if budget > 0 {
		unspent = budget - l.spent
	}
	var call wholeDocuments
	err = l.beside(ctx, func(context.Context) error { return call.fill(l, o, documents, room, unspent) })
	if err != nil {
		return 0, err
	}
	switch {
	case call.count == 0:
		call.count, err = 1, l.send(ctx, o, documents[0], nil, true)
	case len(call.chunks) > 0:
		err = l.sendWhole(ctx, call)
	}
	if err != nil && !errors.Is(err, fs.ErrNotExist) { // removed or erased since
		return 0, err
	}
	return call.count, l.sendBatches(ctx, o)
}

// wholeDocuments are the documents of one call.
type wholeDocuments struct {
	chunks []chunk
	data   []byte
	count  int // with those that are gone
}

// fill takes the first documents that fit. It checks each, because a backup peer never replaces a piece.
func (w *wholeDocuments) fill(l *lane, o *offer, documents []wanted, room, unspent int64) error {
	for _, p := range documents[:min(len(documents), documentsACall)] {
		if int64(len(w.data)) >= unspent {
			return nil
		}
		fits, err := w.add(l, o, p, room)
		switch {
		case errors.Is(err, fs.ErrNotExist): // removed or erased since
		case err != nil && w.count > 0: // the next call reports it
			return nil
		case err != nil, !fits:
			return err
		}
		w.count++
	}
	return nil
}

func (w *wholeDocuments) add(l *lane, o *offer, p wanted, room int64) (fits bool, _ error) {
	content, file, err := l.open(o, p)
	if err != nil {
		return false, err
	}
	defer file.Close() //nolint:errcheck // it was only read
	start, size := int64(len(w.data)), content.Size()
	if start+size > room {
		return false, nil
	}
	if err := l.checkOwn(o, p); err != nil {
		return false, err
	}
	data := slices.Grow(w.data, int(size))[:start+size]
	if _, err := io.ReadFull(content, data[start:]); err != nil {
		return false, err
	}
	w.data = data
	w.chunks = append(w.chunks, chunk{Name: p.name, Size: size, Length: size, Document: nameOf(data[start:])})
	return true, nil
}

func (l *lane) sendWhole(ctx context.Context, call wholeDocuments) error {
	a, err := l.put(ctx, request{Ask: askPut, Chunks: call.chunks}, call.data, true)
	l.spent += int64(len(call.data))
	if err == nil && a.Have != call.chunks[len(call.chunks)-1].Size {
		return errMalformed
	}
	return err
}
