package domain

import "bytes"

const wordLetter = "application/vnd.openxmlformats-officedocument.wordprocessingml.document"

// isWordLetter recognises a ZIP archive with a part in the folder word (ECMA-376), which no workbook
// has. Word runs no macro of a file that is named .docx. The older .doc may hold macros and is refused.
func isWordLetter(head []byte) bool {
	const signature, beforeName = "PK\x03\x04", 26
	if !hasMagic(signature)(head) {
		return false
	}
	for part := range bytes.SplitSeq(head, []byte(signature)) {
		if len(part) > beforeName && hasMagic("word/")(part[beforeName:]) {
			return true
		}
	}
	return false
}
