package raft

import (
	"fmt"
	"reflect"
	"strconv"
)

// ---- Values of any type

// flotillaDirect follows pointers and interfaces. The result is not valid if one of them is nil.
func flotillaDirect(value reflect.Value) reflect.Value {
	for value.Kind() == reflect.Ptr || value.Kind() == reflect.Interface {
		value = value.Elem()
	}
	return value
}

func flotillaInteger(value reflect.Value) (int64, bool) {
	value = flotillaDirect(value)
	switch kind := value.Kind(); {
	case kind >= reflect.Int && kind <= reflect.Int64:
		return value.Int(), true
	case kind >= reflect.Uint && kind <= reflect.Uint64:
		return int64(value.Uint()), true
	case kind == reflect.Float64: // a number from JSON
		return int64(value.Float()), true
	}
	return 0, false
}

// flotillaID returns a server's number or name as JSON.
func flotillaID(id reflect.Value) string {
	if number, ok := flotillaInteger(id); ok {
		return strconv.FormatInt(number, 10)
	}
	if id = flotillaDirect(id); !id.IsValid() {
		return "-1"
	}
	return flotillaQuoted(fmt.Sprint(id))
}
