package sheet

import (
	"errors"
	"fmt"

	"serasi/node/domain"
)

// Explain turns a Refusal into a fault of the field "file", which names the cause and the step that helps.
// It returns any other error as it is.
func Explain(err error) error {
	r, ok := errors.AsType[*Refusal](err)
	if !ok {
		return err
	}
	switch r.Cause {
	case Empty:
		return fileFault("is empty")
	case Locked:
		return fileFault("is locked with a password; open it, remove the password and save it again")
	case OldExcel:
		return fileFault("is an old Excel file (.xls); save it as .xlsx or CSV")
	case OtherFormat:
		return fileFault("is a workbook in another format (XLSB, XML or Numbers); save it as .xlsx")
	case NoTable:
		return fileFault("holds no table; copy the table into a spreadsheet and save it as .xlsx")
	case NotUTF8:
		return fileFault(fmt.Sprintf("has a special sign in cell %s that cannot be read; in Excel, save it as .xlsx, or as CSV UTF-8",
			CellName(r.Column, r.Row)))
	case Packed:
		return fileFault("is a packed archive; unpack it and upload the table inside")
	case TooLarge:
		return fileFault("is too large once unpacked; split it")
	case TooLong:
		return fileFault(fmt.Sprintf("has more than %d rows; split it", MaxRows))
	case TooWide:
		return fileFault(fmt.Sprintf("has more than %d columns", MaxColumns))
	case LongCell:
		return fileFault(fmt.Sprintf("has a cell of more than %d characters in row %d", MaxCell, r.Row))
	}
	return fileFault("is damaged or incomplete; save or download it again")
}

func fileFault(words string) error {
	return domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: words})
}
