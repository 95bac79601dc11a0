package exchange

// Decode shows tests what a file holds.
func Decode(content []byte) (headings []string, rows []ImportRow, err error) {
	t, err := decode(content)
	if err != nil {
		return nil, nil, err
	}
	return t.headings, t.numbered(), nil
}
