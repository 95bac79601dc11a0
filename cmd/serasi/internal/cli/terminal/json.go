package terminal

import (
	"bytes"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"slices"
)

// A jsonResult collects what a command writes with -o json. It is printed when the command ends, so that an error can
// still be added to it, and so that no command can put anything but JSON on stdout.
type jsonResult struct {
	bytes.Buffer
	stdout io.Writer
	fields map[string]any
}

// BeginJSON holds stdout back until EndJSON.
func (t *Terminal) BeginJSON() {
	if t.result == nil {
		t.result = &jsonResult{stdout: t.Stdout, fields: map[string]any{}}
		t.Stdout = t.result
	}
}

// AddToJSON adds a field to the result, unless the command itself prints one of that name. Without -o json it does nothing.
func (t *Terminal) AddToJSON(name string, value any) {
	if t.result != nil {
		t.result.fields[name] = value
	}
}

// EndJSON prints the result. A command that goes on to run a node calls it early.
func (t *Terminal) EndJSON() error {
	result := t.result
	if result == nil {
		return nil
	}
	t.result, t.Stdout = nil, result.stdout
	printed := result.Bytes()
	start, isJSON := startOfLastValue(printed)
	if !isJSON { // nothing, or a file such as a certificate
		if len(printed) > 0 {
			result.fields["text"] = string(printed)
		}
		return WriteJSON(t.Stdout, result.fields)
	}
	if _, err := t.Stdout.Write(printed[:start]); err != nil {
		return err
	}
	printed = printed[start:]
	var own map[string]json.RawMessage
	if json.Unmarshal(printed, &own) != nil && len(result.fields) > 0 { // a list has no room for fields
		result.fields["items"] = json.RawMessage(printed)
		return WriteJSON(t.Stdout, result.fields)
	}
	maps.DeleteFunc(result.fields, func(name string, _ any) bool { return own[name] != nil })
	switch {
	case len(result.fields) == 0:
		_, err := t.Stdout.Write(printed)
		return err
	case len(own) == 0:
		return WriteJSON(t.Stdout, result.fields)
	}
	return writeJoined(t.Stdout, printed, result.fields)
}

// startOfLastValue reports whether printed is one or more JSON values, and where the last begins.
func startOfLastValue(printed []byte) (start int64, isJSON bool) {
	values := json.NewDecoder(bytes.NewReader(printed))
	for {
		before := values.InputOffset()
		err := values.Decode(new(json.RawMessage))
		if err != nil {
			return start, isJSON && errors.Is(err, io.EOF)
		}
		start, isJSON = before, true
	}
}

// writeJoined appends fields to a JSON object. Decoding it into a map would lose the order of its own fields.
func writeJoined(w io.Writer, object []byte, fields map[string]any) error {
	var added bytes.Buffer
	if err := WriteJSON(&added, fields); err != nil {
		return err
	}
	open := bytes.TrimSuffix(bytes.TrimSpace(object), []byte("}"))
	return WriteJSON(w, json.RawMessage(slices.Concat(open, []byte(","), added.Bytes()[1:])))
}

// BeginDownload lets what follows reach stdout unchanged, also with -o json: a table or a signed file is of no use inside JSON.
func (t *Terminal) BeginDownload() {
	if t.result != nil {
		t.result, t.Stdout = nil, t.result.stdout
	}
}

// ForStep returns the terminal of a command that runs as a step of this one. Its results go to stderr, because stdout
// belongs to this command.
func (t Terminal) ForStep() Terminal {
	t.Stdout, t.Output, t.result = t.Stderr, "table", nil
	return t
}
