package web

import "serasi/node/report"

// SendFile gives a file to the browser to keep. Its name must say nothing about a person.
func (v Visit) SendFile(name, media string, content []byte) error {
	return v.v.send(report.File{Name: name, Media: media, Content: content})
}
