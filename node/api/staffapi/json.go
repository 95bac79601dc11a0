package staffapi

import (
	"bytes"
	"encoding/json"
	"slices"

	"serasi/node/domain"
)

// passwordFields are never cleaned: every character of a password counts.
var passwordFields = []string{"old", "password"}

// readJSON is json.Unmarshal that also cleans pasted text: see domain.Typed.
func readJSON(body []byte, into any) error {
	escaped := bytes.Contains(body, []byte(`\u`))
	if text := string(body); !escaped && domain.StripInvisible(text) == text || !json.Valid(body) {
		return json.Unmarshal(body, into)
	}
	var all any
	d := json.NewDecoder(bytes.NewReader(body))
	d.UseNumber()
	if err := d.Decode(&all); err != nil {
		return err
	}
	clean, err := json.Marshal(cleanTexts(all))
	if err != nil {
		return err
	}
	return json.Unmarshal(clean, into)
}

func cleanTexts(v any) any {
	switch v := v.(type) {
	case string:
		return domain.StripInvisible(v)
	case []any:
		for i := range v {
			v[i] = cleanTexts(v[i])
		}
	case map[string]any:
		for name := range v {
			if !slices.Contains(passwordFields, name) {
				v[name] = cleanTexts(v[name])
			}
		}
	}
	return v
}
