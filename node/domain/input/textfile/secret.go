package textfile

import "bytes"

// Secret returns the password, passphrase or token in a file, which is its first line. The error is that of Decode.
func Secret(file []byte) ([]byte, error) {
	text, whole := DecodeStart(file)
	if !whole && !bytes.Contains(text, []byte("\n")) {
		return nil, errNotText(1)
	}
	return firstLine(text), nil
}

// SecretForms returns the one or two secrets with which a file may open an existing key or account. First comes
// Secret, if the file is text. Then comes the first line byte for byte, if that differs: up to release 1.0 a secret was
// set without decoding, so a stored key may have a byte order mark in its passphrase.
func SecretForms(file []byte) [][]byte {
	undecoded := firstLine(file)
	decoded, err := Secret(file)
	if err != nil {
		return [][]byte{undecoded}
	}
	if bytes.Equal(decoded, undecoded) {
		return [][]byte{decoded}
	}
	return [][]byte{decoded, undecoded}
}

func firstLine(text []byte) []byte {
	line, _, _ := bytes.Cut(text, []byte("\n"))
	return bytes.Clone(bytes.TrimRight(line, "\r")) // callers wipe a secret after use
}
