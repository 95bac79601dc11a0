package staffapi

import (
	"bytes"
	"fmt"
	"io"
	"net/http"
)

// The limits of a JSON body beside its bytes. They are checked before it is decoded, because each value may become a fault.
const (
	maxListEntries = 5000 // also the members of one object
	maxBodyObjects = 10_000
	maxBodyValues  = 20_000
)

// checkBodyLimits reads the body of r, and leaves it to be read again. huma reports an error of that reading.
func checkBodyLimits(r *http.Request) *Problem {
	var body bytes.Buffer
	_, err := body.ReadFrom(r.Body)
	if err == nil {
		if excess := excessOf(body.Bytes()); excess != "" {
			return fault("body", excess)
		}
	}
	r.Body = readBody{&body, err, r.Body}
	return nil
}

// A readBody gives the bytes that were read from a body, and then the error that ended them.
type readBody struct {
	read *bytes.Buffer
	err  error
	io.Closer
}

func (b readBody) Read(p []byte) (int, error) {
	if b.read.Len() == 0 && b.err != nil {
		return 0, b.err
	}
	return b.read.Read(p)
}

// excessOf names the first limit that a JSON text passes, or returns "". It only counts signs, so the text may be malformed.
func excessOf(text []byte) string {
	var entries []int // of each list or object that is open
	objects, values, inString := 0, 0, false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case inString && c == '\\':
			i++
		case c == '"':
			inString = !inString
		case inString:
		case c == '[' || c == '{':
			entries, objects, values = append(entries, 1), objects+1, values+1
		case len(entries) == 0:
		case c == ']' || c == '}':
			entries = entries[:len(entries)-1]
		case c == ',':
			values++
			entries[len(entries)-1]++
			if entries[len(entries)-1] > maxListEntries {
				return fmt.Sprintf("has a list of more than %d entries", maxListEntries)
			}
		}
		if objects > maxBodyObjects || values > maxBodyValues {
			return fmt.Sprintf("has more than %d lists and objects, or more than %d values", maxBodyObjects, maxBodyValues)
		}
	}
	return ""
}
