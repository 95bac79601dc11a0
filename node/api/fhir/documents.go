package fhir

import (
	"cmp"
	"encoding/base64"
	"strings"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

// attachmentsOf says where the types of resource have their attachments.
func attachmentsOf(e *entry) (all []element) {
	switch e.kind {
	case "DocumentReference":
		for _, content := range e.list("content") {
			all = append(all, content.get("attachment"))
		}
	case "DiagnosticReport":
		all = e.list("presentedForm")
	case "Media":
		all = e.list("content")
	case "Consent":
		all = e.list("sourceAttachment")
	case "Patient":
		all = e.list("photo")
	case "Task":
		for _, input := range e.list("input") {
			all = append(all, input.list("valueAttachment")...)
		}
	}
	return all
}

// documentKinds are medical unless they stand here, so that only those who may read such documents do.
var documentKinds = map[string]string{"Consent": "consent", "Patient": "photo"}

// takeDocuments keeps the contents that came along. Nothing is fetched from an address that a sender names.
func (a *arrival) takeDocuments() error {
	for _, e := range a.all {
		if e.fate == foreign || e.kind == "Patient" && e != a.person.patient || e.text("status") == "entered-in-error" {
			continue
		}
		for _, attachment := range attachmentsOf(e) {
			title := cmp.Or(attachment.text("title"), e.text("description"), a.wordsOf(e, e.element, "type"), "Dokumen dari pengirim")
			if err := a.takeDocument(e, attachment, shortened(title, domain.MaxValue)); err != nil {
				return err
			}
		}
	}
	for _, e := range a.all {
		if e.kind == "Binary" && e.fate == passedOver {
			if err := a.takeDocument(e, e.element, "Dokumen dari pengirim"); err != nil {
				return err
			}
		}
	}
	return nil
}

func (a *arrival) binaryOf(e *entry, attachment element) *entry {
	if to := a.resolve(e, element{object{"reference": attachment.text("url")}}); to != nil && to.kind == "Binary" {
		return to
	}
	return nil
}

func (a *arrival) takeDocument(of *entry, attachment element, title string) error {
	from := of
	if binary := a.binaryOf(of, attachment); binary != nil {
		if from, attachment = binary, binary.element; binary.fate != passedOver { // another has pointed to it
			of.fate = max(of.fate, binary.fate)
			return nil
		}
	}
	data, _ := attachment.get("data").value.(string)
	content, err := base64.RawStdEncoding.DecodeString(strings.TrimRight(strings.Join(strings.Fields(data), ""), "="))
	if err != nil {
		return at(from.at, domain.Invalid.Because("the data of an attachment are not base64"))
	}
	fate := noted
	switch _, known := domain.Sniff(content[:min(len(content), 32<<10)]); {
	case len(content) == 0:
		a.note("Dokumen tidak ikut terkirim", title)
		a.warnings[of] = domain.Invalid.Because("the balai fetches nothing from an address; send a document as attachment.data or as a Binary")
	case !known:
		a.note("Dokumen tidak dapat disimpan", title)
		a.warnings[of] = domain.Invalid.Because(
			"this document was not kept; use PDF, DOCX, JPEG, PNG, WebP, GIF, BMP, HEIC, a recording or plain text")
	default:
		fate = attached
		a.documents = append(a.documents, partnerintake.NewDocument{Kind: cmp.Or(documentKinds[of.kind], "medical"), Title: title, Content: content})
	}
	of.fate, from.fate = max(of.fate, fate), max(from.fate, fate)
	return nil
}
