package officer

import (
	"encoding/base64"
	"encoding/json"
	"encoding/pem"
	"regexp"
	"strings"
	"unicode"

	"serasi/node/cluster/membership"
	"serasi/node/cluster/multisig"
	"serasi/node/domain"
	"serasi/node/domain/input/textfile"
)

// Requests and answers are JSON in PEM armour, so that they also survive being pasted into a mail or a chat.
const (
	formatVersion = "1"
	requestBlock  = "REQUEST"
	answerBlock   = "ANSWER"

	// RequestSuffix and AnswerSuffix end the names that the commands give these files.
	RequestSuffix = ".permintaan"
	AnswerSuffix  = ".jawaban"

	// MaxFile is how much of a file is worth reading.
	MaxFile = 16 << 20
)

// Encode returns the file of a request. It has no description, because nobody should believe one that is not derived.
func (r Request) Encode() []byte { return armour(requestBlock, r) }

// Encode returns the file of an answer.
func (a Answer) Encode() []byte { return armour(answerBlock, a) }

func armour(kind string, content any) []byte {
	body, _ := json.Marshal(content) // only strings, numbers and bytes
	return pem.EncodeToMemory(&pem.Block{Type: "SERASI " + kind + " " + formatVersion, Bytes: body})
}

// pem.Decode is too strict for text that a mail program has quoted, indented or wrapped anew.
var armoured = regexp.MustCompile(`BEGINSERASI(REQUEST|ANSWER)(\d+)-+([A-Za-z0-9+/=]*)`)

// decodeBlocks returns all blocks of one kind in a text, and whether it has any of the other kind.
func decodeBlocks[T any](text, kind string) (all []T, otherKind bool, err error) {
	compact := strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) || r == '>' {
			return -1
		}
		return r
	}, text)
	for _, match := range armoured.FindAllStringSubmatch(compact, -1) {
		if match[1] != kind {
			otherKind = true
			continue
		}
		if match[2] != formatVersion {
			return nil, false, errUnknown
		}
		var content T
		body, err := base64.StdEncoding.DecodeString(match[3])
		if err != nil || json.Unmarshal(body, &content) != nil {
			return nil, false, errDamaged
		}
		all = append(all, content)
	}
	return all, otherKind, nil
}

var errUnknown = domain.Invalid.Because("this program does not know what is asked here; get its newest version")

// ParseRequest finds the one request in a file. plainJSON reports that the file is from --motion-out or from
// a page, which want Answer.PlainJSON back. The error is Invalid.
func ParseRequest(file []byte) (r Request, plainJSON bool, err error) {
	text, err := textfile.Decode(file)
	if err != nil {
		return r, false, err
	}
	all, hasAnswer, err := decodeBlocks[Request](string(text), requestBlock)
	switch {
	case err != nil:
		return r, false, err
	case len(all) == 1:
		return all[0], false, nil
	case len(all) > 1:
		return r, false, domain.Invalid.Because("this has several requests; save each in a file of its own")
	case hasAnswer:
		return r, false, domain.Invalid.Because("this is an officer's answer; hand it in at a server with serasi officer submit")
	}
	var paper circularJSON
	if json.Unmarshal(text, &paper) == nil && paper.Text != "" {
		signed := multisig.Text{Federation: paper.Federation, Purpose: multisig.ForCircular, Body: paper.Text}
		return Request{Texts: []multisig.Text{signed}, File: paper.File}, true, nil
	}
	var motion membership.Motion
	if json.Unmarshal(text, &motion) == nil {
		return Request{Motions: []membership.Motion{motion}}, true, nil
	}
	return r, false, domain.Invalid.Because("this is not a request to the federation officers")
}

// ParseAnswers finds all answers in a file, and verifies their signatures. The error is Invalid.
func ParseAnswers(file []byte) ([]Answer, error) {
	text, err := textfile.Decode(file)
	if err != nil {
		return nil, err
	}
	all, hasRequest, err := decodeBlocks[Answer](string(text), answerBlock)
	switch {
	case err != nil:
		return nil, err
	case len(all) == 0 && hasRequest:
		return nil, domain.Invalid.Because("this is the request; an officer answers it with serasi officer sign")
	case len(all) == 0:
		return nil, domain.Invalid.Because("this is not the answer of a federation officer")
	}
	for _, answer := range all {
		if err := answer.verify(); err != nil {
			return nil, err
		}
	}
	return all, nil
}

// circularJSON is the file that the page of circulars hands out and takes back.
type circularJSON struct {
	Federation string             `json:"federation"`
	Text       string             `json:"text"`
	File       []byte             `json:"file"`
	Approval   *multisig.Approval `json:"approval,omitempty"`
}

// PlainJSON returns the answer to a request in plain JSON, in the form that the pages and --signature take.
func (a Answer) PlainJSON() []byte {
	var content any = a.MotionSignature(0)
	if len(a.Request.Texts) > 0 {
		text := a.Request.Texts[0]
		content = circularJSON{text.Federation, text.Body, a.Request.File, new(a.TextApproval(0))}
	}
	file, _ := json.MarshalIndent(content, "", "  ") // only strings and bytes
	return append(file, '\n')
}
